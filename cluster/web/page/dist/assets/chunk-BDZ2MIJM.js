import{a as o,ta as a}from"./chunk-V7LE6ZEI.js";import{h as r}from"./chunk-QR4VDYGK.js";var i=class{#t=[];#s;constructor(s){this.#s=new a(()=>s(new URLSearchParams(this.#t.slice(-1).map(t=>["cursor",t]))))}get isEmpty(){return this.#s.value?.data.length===0&&!this.#s.value.next_cursor&&!this.#t.length}load(s=this.#t){this.#t=s,this.#s.start()}show(s){let t=this.#t;return this.#s.show(({data:l,next_cursor:e})=>o`<ul class="record">
            ${l.map(s)}
          </ul>
          ${e||t.length?o`<p class="tools pages">
                  <button ?disabled=${!t.length} @click=${()=>this.load(t.slice(0,-1))}>
                    ${r("Newer")}
                  </button>
                  <button ?disabled=${!e} @click=${()=>this.load([...new Set([...t,e])])}>
                    ${r("Older")}
                  </button>
                </p>`:""}`,1)}};export{i as a};
