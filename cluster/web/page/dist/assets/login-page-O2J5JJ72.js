import{a as Y,b as x,c as _,d as j,e as D,g as F}from"./chunk-YCDM2VWA.js";import"./chunk-NLNH2NF4.js";import{e as I,f as P}from"./chunk-NI7SLFT5.js";import"./chunk-T3MZBDVI.js";import"./chunk-TM2WUDPL.js";import{a as G}from"./chunk-MU2IYSV5.js";import{k as E}from"./chunk-4EJOF2X5.js";import{f as R,j as S,l as y,m as b,u as A}from"./chunk-6C6O3FD6.js";import{a as C}from"./chunk-LURBRU2V.js";import"./chunk-EYSWTGEH.js";import{b as L}from"./chunk-SSWG2F2R.js";import{Ka as g,a as T,b as o,c as a,d as v,e as w,i as t,t as $,z as O}from"./chunk-LBEBO2O2.js";var z={device:"Add this device",recovery:"Get your account back",founder:"Become the founder"},W=()=>location.hash.match(/[0-9a-f]+/)?.[0]??"";async function J(){return W()?O("/v1/play/links/check",{link:W()}).catch(l=>{if(l instanceof $&&l.status==="rejected")return E(l.message);throw l}):""}function M(){return delete R.storedSecret,y}var u,r,p,d,s,q,B,H,k=class extends G{constructor(){super(...arguments);a(this,s);a(this,u,new L(J));a(this,r,()=>{o(this,u).start()});a(this,p,!1);a(this,d)}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",o(this,r)),o(this,r).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("hashchange",o(this,r))}render(){return P("Log in"),t`<section class="stack narrow">
      ${o(this,u).show(e=>typeof e=="string"?w(this,s,q).call(this,e):w(this,s,B).call(this,e),3)}
    </section>`}};u=new WeakMap,r=new WeakMap,p=new WeakMap,d=new WeakMap,s=new WeakSet,q=function(e){return t`<h1>Log in</h1>
      ${e&&t`<p class="failure" role="alert">${e}</p>`}
      ${g.session?.account?t`<p>You are logged in. <a href="/portfolio">Open your portfolio</a>.</p>`:this.button("Log in without a link",()=>F("",!0),"main")}`},B=function({kind:e,account:c,name:i}){let[n,m]=[g.session?.account,e==="founder"],h=m?j():void 0,f=V=>()=>w(this,s,H).call(this,V,m),K=i?t`the account of <b><bdi>${i}</bdi></b>`:`account ${c}`;return t`<h1>${z[e]}</h1>
      <p>
        ${m?"You become a member who also runs questions, appoints moderators and recovers accounts.":t`This device logs in to ${K}.`}
        ${e==="recovery"?"All its other devices lose their access.":""}
      </p>
      ${n&&c&&n!==c?t`<p><b>You are logged in to another account.</b> This logs you out of it.</p>`:""}
      ${this.alert()}
      ${o(this,p)?t`<p>You can also replace this browser’s key. <b>Its other account is then lost.</b></p>
              ${this.button("Replace the key",f(M))}`:""}
      ${this.button(h||!b()?"Continue":"Continue with a new passkey",f(()=>h??_()),"main")}
      ${!h&&b()&&m?this.button("I have a passkey here already",f(()=>S)):""}
      ${!h&&b()?this.button("Continue without a passkey",f(()=>y)):""}
      ${h?"":t`<small>Without a passkey: ${Y} ${x}</small>`}`},H=async function(e,c){let i=o(this,d)??await e();await A(i,W()).catch(n=>{throw n instanceof $&&v(this,d,n.status==="rejected"?void 0:i),v(this,p,i===y&&n.code==="wallet_in_use"),n}),await D(),I(c?"/members":"/portfolio",!0)},k=T([C("login-page")],k);export{k as LoginPage};
