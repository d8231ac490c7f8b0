import{H as l,Pa as i,i as r,la as a,v as n}from"./chunk-6BYCCFAX.js";var m=1e3,d=1e4,f=o=>r`<div class="bars" role="status" aria-label="Loading">
    ${Array.from({length:o},()=>r`<span></span>`)}
  </div>`,u=class{constructor(s){this.load=s}#t="";#e=0;#s=0;#r=!1;#i;get isKnown(){return this.value!==void 0&&!this.#s}start(){return this.#t="",this.#a(!1)}async#a(s){let e=++this.#e;[this.#r,this.#i]=[!1,i()];try{let t=await this.load();if(e!==this.#e)return;[this.value,this.#t,this.#s]=[t,"",0]}catch(t){if(e!==this.#e)return;(!s||this.value===void 0)&&(this.#t=l(t));let h=Math.min(d,m*2**this.#s++)*(.5+Math.random());t instanceof n&&t.status==="refused"&&setTimeout(()=>{this.#r||=e===this.#e,a()},Math.max(h,t.retryAfterMs))}a()}current(){return(this.#r||(this.#i??i())!==i())&&this.#a(!0),this.value}show(s,e=5){return this.current(),this.#t?r`<div class="empty" role="alert">
        <p>This did not load. Your money and orders are safe.</p>
        <small>${this.#t}</small>
        <p><button type="button" @click=${()=>this.start()}>Try again</button></p>
      </div>`:this.value!==void 0?s(this.value):f(e)}};export{f as a,u as b};
