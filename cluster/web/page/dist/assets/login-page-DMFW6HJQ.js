import{e as E,f as I}from"./chunk-RYJZFMHD.js";import{a as x,b as _,c as j,d as D,e as F,g as G}from"./chunk-PXPZWHXU.js";import"./chunk-S7JXZRDW.js";import"./chunk-Q2MYET44.js";import"./chunk-MT765HFY.js";import{a as Y}from"./chunk-HAYDKPGL.js";import{o as P}from"./chunk-55TKB7AE.js";import{A,f as R,p as S,r as y,s as b}from"./chunk-22JW2IEE.js";import{c as g}from"./chunk-TDMC75YQ.js";import{a as C}from"./chunk-YUGXYYUZ.js";import{b as L}from"./chunk-BXUDQWXJ.js";import{C as $,N as O,a as T,b as o,c as a,d as v,e as w,i as t}from"./chunk-5PQNY5ZP.js";var z={device:"Add this device",recovery:"Get your account back",founder:"Become the founder"},W=()=>location.hash.match(/[0-9a-f]+/)?.[0]??"";async function J(){return W()?O("/v1/play/links/check",{link:W()}).catch(l=>{if(l instanceof $&&l.status==="rejected")return P(l.message);throw l}):""}function M(){return delete R.storedSecret,y}var u,r,p,d,s,q,B,H,k=class extends Y{constructor(){super(...arguments);a(this,s);a(this,u,new L(J));a(this,r,()=>{o(this,u).start()});a(this,p,!1);a(this,d)}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",o(this,r)),o(this,r).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("hashchange",o(this,r))}render(){return I("Log in"),t`<section class="stack narrow">
      ${o(this,u).show(e=>typeof e=="string"?w(this,s,q).call(this,e):w(this,s,B).call(this,e),3)}
    </section>`}};u=new WeakMap,r=new WeakMap,p=new WeakMap,d=new WeakMap,s=new WeakSet,q=function(e){return t`<h1>Log in</h1>
      ${e&&t`<p class="failure" role="alert">${e}</p>`}
      ${g.session?.account?t`<p>You are logged in. <a href="/portfolio">Open your portfolio</a>.</p>`:this.button("Log in without a link",()=>G("",!0),"main")}`},B=function({kind:e,account:c,name:i}){let[n,m]=[g.session?.account,e==="founder"],h=m?D():void 0,f=V=>()=>w(this,s,H).call(this,V,m),K=i?t`the account of <b><bdi>${i}</bdi></b>`:`account ${c}`;return t`<h1>${z[e]}</h1>
      <p>
        ${m?"You become a member who also runs questions, appoints moderators and recovers accounts.":t`This device logs in to ${K}.`}
        ${e==="recovery"?"All its other devices lose their access.":""}
      </p>
      ${n&&c&&n!==c?t`<p><b>You are logged in to another account.</b> This logs you out of it.</p>`:""}
      ${this.alert()}
      ${o(this,p)?t`<p>You can also replace this browser’s key. <b>Its other account is then lost.</b></p>
              ${this.button("Replace the key",f(M))}`:""}
      ${this.button(h||!b()?"Continue":"Continue with a new passkey",f(()=>h??j()),"main")}
      ${!h&&b()&&m?this.button("I have a passkey here already",f(()=>S)):""}
      ${!h&&b()?this.button("Continue without a passkey",f(()=>y)):""}
      ${h?"":t`<small>Without a passkey: ${x} ${_}</small>`}`},H=async function(e,c){let i=o(this,d)??await e();await A(i,W()).catch(n=>{throw n instanceof $&&v(this,d,n.status==="rejected"?void 0:i),v(this,p,i===y&&n.code==="wallet_in_use"),n}),await F(),E(c?"/members":"/portfolio",!0)},k=T([C("login-page")],k);export{k as LoginPage};
