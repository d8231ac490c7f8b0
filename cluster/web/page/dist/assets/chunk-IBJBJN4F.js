import{D as m,L as d,Qa as a,c as s,m as l,r as o,w as u,x as h}from"./chunk-P5E4SSGA.js";import{h as r}from"./chunk-3X76MOMO.js";var c=1e3,v=1e4,T=n=>s`<div class="bars" role="status" aria-label=${r("Loading")}>
    ${Array.from({length:n},()=>s`<span></span>`)}
  </div>`,f=class{constructor(i){this.load=i}#t="";#e=!1;#s=0;#i=0;#r=!1;#a;get isKnown(){return this.value!==void 0&&!this.#i}get isBehind(){return this.#e}start(){return this.#t="",this.#o(!1)}async#o(i){let e=++this.#s;[this.#r,this.#a]=[!1,a()];try{let t=await this.load();if(e!==this.#s)return;[this.value,this.#t,this.#i]=[t,"",0],this.#e=!1}catch(t){if(e!==this.#s)return;this.#e=m(t),(!i||this.value===void 0)&&(this.#t=d(t));let p=Math.min(v,c*2**this.#i++)*(.5+Math.random());t instanceof h&&t.status==="refused"&&setTimeout(()=>{this.#r||=e===this.#s,o()},Math.max(p,u(t.retryAfterMs)))}o()}current(){return(this.#r||(this.#a??a())!==a())&&this.#o(!0),this.value}show(i,e=5){return this.current(),this.#e?s`<p class="empty" role="status">${l.history_behind}</p>`:this.#t?s`<div class="empty" role="alert">
        <p>${r("This did not load. Your money and orders are safe.")}</p>
        <small>${this.#t}</small>
        <p><button type="button" @click=${()=>this.start()}>${r("Try again")}</button></p>
      </div>`:this.value!==void 0?i(this.value):T(e)}};export{T as a,f as b};
