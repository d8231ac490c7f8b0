import{a as S,b as x,c as I,d as Y,e as j,g as D}from"./chunk-KA4XSA2W.js";import"./chunk-6KHHB4JQ.js";import{e as R,f as P}from"./chunk-X2Q532TF.js";import"./chunk-4AVJJWFL.js";import"./chunk-DKZMGHHE.js";import{a as F}from"./chunk-AF5BL3YN.js";import{k as E}from"./chunk-WIGIYR4R.js";import{j as O,l as L,m as f,u as A}from"./chunk-CGMUSXY2.js";import{a as W}from"./chunk-IP2CGE5O.js";import"./chunk-DT2EU6QP.js";import{Ja as k,La as C,a as g,b as s,c as h,d as $,e as d,i as t,s as y,y as T}from"./chunk-35HFKBLV.js";var _={device:"Add this device",recovery:"Get your account back",founder:"Become the founder"},b=()=>location.hash.match(/[0-9a-f]+/)?.[0]??"";async function z(){return b()?T("/v1/play/links/check",{link:b()}).catch(a=>{if(a instanceof y&&a.status==="rejected")return E(a.message);throw a}):""}var u,i,m,o,G,q,B,w=class extends F{constructor(){super(...arguments);h(this,o);h(this,u,new C(z));h(this,i,()=>{s(this,u).start()});h(this,m)}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",s(this,i)),s(this,i).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("hashchange",s(this,i))}render(){return P("Log in"),t`<section class="stack narrow">
      ${s(this,u).show(e=>typeof e=="string"?d(this,o,G).call(this,e):d(this,o,q).call(this,e),3)}
    </section>`}};u=new WeakMap,i=new WeakMap,m=new WeakMap,o=new WeakSet,G=function(e){return t`<h1>Log in</h1>
      ${e&&t`<p class="failure" role="alert">${e}</p>`}
      ${k.session?.account?t`<p>You are logged in. <a href="/portfolio">Open your portfolio</a>.</p>`:this.button("Log in without a link",()=>D("",!0),"main")}`},q=function({kind:e,account:r,name:l}){let[n,p]=[k.session?.account,e==="founder"],c=p?Y():void 0,v=V=>()=>d(this,o,B).call(this,V,p),H=l?t`the account of <b><bdi>${l}</bdi></b>`:`account ${r}`;return t`<h1>${_[e]}</h1>
      <p>
        ${p?"You become a member who also runs questions, appoints moderators and recovers accounts.":t`This device logs in to ${H}.`}
        ${e==="recovery"?"All its other devices lose their access.":""}
      </p>
      ${n&&r&&n!==r?t`<p><b>You are logged in to another account.</b> This logs you out of it.</p>`:""}
      ${this.alert()}
      ${this.button(c||!f()?"Continue":"Continue with a new passkey",v(()=>c??I()),"main")}
      ${!c&&f()&&p?this.button("I have a passkey here already",v(()=>O)):""}
      ${!c&&f()?this.button("Continue without a passkey",v(()=>L)):""}
      ${c?"":t`<small>Without a passkey: ${S} ${x}</small>`}`},B=async function(e,r){let l=s(this,m)??await e();await A(l,b()).catch(n=>{throw n instanceof y&&$(this,m,n.status==="rejected"?void 0:l),n}),await j(),R(r?"/members":"/portfolio",!0)},w=g([W("login-page")],w);export{w as LoginPage};
