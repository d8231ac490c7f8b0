import{B as l,C as u,I as h,Q as m,Ua as r,i as s,s as n,w as a}from"./chunk-5PQNY5ZP.js";var p=1e3,c=1e4,v=o=>s`<div class="bars" role="status" aria-label="Loading">
    ${Array.from({length:o},()=>s`<span></span>`)}
  </div>`,d=class{constructor(i){this.load=i}#t="";#e=!1;#s=0;#i=0;#r=!1;#a;get isKnown(){return this.value!==void 0&&!this.#i}get isBehind(){return this.#e}start(){return this.#t="",this.#o(!1)}async#o(i){let e=++this.#s;[this.#r,this.#a]=[!1,r()];try{let t=await this.load();if(e!==this.#s)return;[this.value,this.#t,this.#i]=[t,"",0],this.#e=!1}catch(t){if(e!==this.#s)return;this.#e=h(t),(!i||this.value===void 0)&&(this.#t=m(t));let f=Math.min(c,p*2**this.#i++)*(.5+Math.random());t instanceof u&&t.status==="refused"&&setTimeout(()=>{this.#r||=e===this.#s,a()},Math.max(f,l(t.retryAfterMs)))}a()}current(){return(this.#r||(this.#a??r())!==r())&&this.#o(!0),this.value}show(i,e=5){return this.current(),this.#e?s`<p class="empty" role="status">${n.history_behind}</p>`:this.#t?s`<div class="empty" role="alert">
        <p>This did not load. Your money and orders are safe.</p>
        <small>${this.#t}</small>
        <p><button type="button" @click=${()=>this.start()}>Try again</button></p>
      </div>`:this.value!==void 0?i(this.value):v(e)}};export{v as a,d as b};
