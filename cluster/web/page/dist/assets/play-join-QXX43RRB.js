import{k as P,m as R}from"./chunk-KG7QVRXO.js";import{e as G}from"./chunk-LMJWACAD.js";import{c as N,f as E,g as F,h,i as n,j as b,k as K,l as M,q as U,s as I}from"./chunk-CSFSW4QH.js";import{a as k,c as T,e as A}from"./chunk-HXL5OUO7.js";import{a as C}from"./chunk-QOF5QB54.js";import{Ba as W,E as B,G as q,Ga as c,a as m,b as d,c as v,d as x,e as a,i,s as _,v as O,y as L}from"./chunk-YHQLOSKB.js";var J=4,tt=40,et=250,V="Only this browser has your key. If you clear this site\u2019s data, your account is lost.",Y="Your play money is on its way, but takes longer than usual. Try again in a minute.",l=new A(()=>O("/v1/play")),ot=l.start();n()&&import("./passkey-PTSAG33H.js").catch(()=>{});var j=()=>!!l.value?.invitation_only&&!localStorage.invitation;async function z(){return n()?F().catch(o=>{if(N(o)==="passkey_unsupported")return h;throw o}):h}var H=()=>M()??(b()?E:void 0);async function st(){let o=localStorage.invitation??"";try{return!!(await G(()=>L("/v1/play/join",{invitation:o}))).account}catch(t){if(!(t instanceof _&&t.code.startsWith("invitation_")))throw t;if(localStorage.removeItem("invitation"),await l.start(),o&&l.isKnown&&!l.value.invitation_only)return!1;throw t}}async function Q(o){if(c.session?.address||await U(await o()),!c.session?.account){for(let t=1;!await st();t++)if(t===J)throw new Error(Y);localStorage.removeItem("invitation");for(let t=1;!(await c.loadSession()).account;t++){if(t===tt)throw new Error(Y);await new Promise(e=>setTimeout(e,et))}R()&&navigator.storage?.persist?.().catch(()=>{})}}async function it(){await ot;let o="";try{if(!j()||H())return await Q(()=>H()??z()).then(()=>!0)}catch(t){o=P(I(t))}return await at(o),!1}async function at(o=""){if(document.querySelector("join-dialog"))return;let t=new r;t.trouble=o,document.body.append(t),l.start(),await new Promise(e=>t.addEventListener("close",e,{capture:!0}))}var y,s,X,Z,u,f,r=class extends W{constructor(){super(...arguments);v(this,s);this.trouble="";this.waits="";v(this,y,!1);v(this,f,()=>this.querySelector("dialog")?.close())}firstUpdated(){this.querySelector("dialog").showModal()}render(){return d(this,y)||x(this,y,j()),i`<dialog class="panel connect" aria-labelledby="join" @close=${()=>this.remove()}>
      <div class="bar">
        <h2 id="join">Join ${C.name}</h2>
        <button class="close" aria-label="Close" @click=${d(this,f)}>✕</button>
      </div>
      ${l.show(({grant:e})=>i`<p>New users get <b>${q(e)}</b> of play money. It costs nothing.</p>`,1)}
      ${d(this,y)?a(this,s,X).call(this):""}
      <p class="note" role="alert">${this.trouble}</p>
      ${c.session?.address?a(this,s,u).call(this,"Get your play money",()=>h,!0):a(this,s,Z).call(this)}
    </dialog>`}};y=new WeakMap,s=new WeakSet,X=function(){return i`<p>
      <label for="invitation"><b>Invitation code</b> or link</label>
      <input type="text" id="invitation" autocomplete="off" spellcheck="false" @input=${({target:p})=>{localStorage.invitation=p.value.trim()}} />
    </p>`},Z=function(){let e=!!localStorage.storedSecret,p=e||b(),g=i`${a(this,s,u).call(this,"Sign up with a passkey",z,!p,!0)}
    ${a(this,s,u).call(this,"Log in with your passkey",()=>E,b()&&!e)}`,$=e?"Log in with this browser":n()?"Sign up without a passkey":"Sign up";return i`${n()?g:""}
      ${a(this,s,u).call(this,$,()=>h,e||!n(),!e)}
      <small>${n()?"Without a passkey: ":""}${V}</small>
      ${K().map(w=>a(this,s,u).call(this,`Use ${w.name}`,()=>w,!1))}`},u=function(e,p,g,$=!1){let w=async()=>{if($&&j())return this.trouble="You need an invitation to join.",this.querySelector("input")?.focus();[this.waits,this.trouble]=[e,""],await Q(p).then(d(this,f),D=>this.trouble=P(I(D))),this.waits=""};return i`<button class=${g?"main":""} ?disabled=${!!this.waits} @click=${w}>
      ${this.waits===e?"One moment\u2026":e}
    </button>`},f=new WeakMap,m([T()],r.prototype,"trouble",2),m([T()],r.prototype,"waits",2),r=m([k("join-dialog")],r);var S=class extends W{render(){return i`<section class="panel money" aria-labelledby="play">
      <h2 id="play">Play money</h2>
      <p>Each user gets ${B} once. Bet well to get more. There are no deposits and no withdrawals.</p>
      ${c.session?.account?"":i`<button class="main" @click=${it}>Get your play money</button>`}
      ${R()?i`<p><b>You have no passkey.</b> ${V} Safari clears it after a week without a visit.</p>`:""}
    </section>`}};S=m([k("play-panel")],S);export{r as JoinDialog,S as PlayPanel,it as joinAtOnce,at as openDialog};
