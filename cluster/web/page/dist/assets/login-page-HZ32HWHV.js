import{a as D,b as F,c as G,d as q,e as B,g as H}from"./chunk-L435P5K2.js";import{a as j}from"./chunk-XZWFM3DE.js";import{Ga as I,Ha as P,Hb as _,Oa as Y,Qa as y,Ra as b,_a as x,a as o,d as S,p as T,qa as C,ta as E,w as A}from"./chunk-V7LE6ZEI.js";import{a as O,b as s,c as r,d as g,e as w,g as k,h as e,i as R,u as W}from"./chunk-QR4VDYGK.js";var N={device:e("Add this device"),recovery:e("Get your account back"),founder:e("Become the founder")},L=()=>location.hash.match(/[0-9a-f]+/)?.[0]??"";async function Q(){return L()?A("/v1/play/links/check",{link:L()}).catch(c=>{if(c instanceof T&&c.status==="rejected")return _(c.message);throw c}):""}function U(){return delete R.storedSecret,y}var p,l,m,d,n,K,M,V,v=class extends j{constructor(){super(...arguments);r(this,n);r(this,p,new E(Q));r(this,l,()=>{s(this,p).start()});r(this,m,!1);r(this,d)}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",s(this,l)),s(this,l).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("hashchange",s(this,l))}render(){return P(e("Log in")),o`<section class="stack narrow">
      ${s(this,p).show(t=>typeof t=="string"?w(this,n,K).call(this,t):w(this,n,M).call(this,t),3)}
    </section>`}};p=new WeakMap,l=new WeakMap,m=new WeakMap,d=new WeakMap,n=new WeakSet,K=function(t){return o`<h1>${e("Log in")}</h1>
      ${t&&o`<p class="failure" role="alert">${t}</p>`}
      ${C.session?.account?o`<p>${e("You are logged in.")} <a href="/portfolio">${e("Open your portfolio")}</a>.</p>`:this.button(e("Log in without a link"),()=>H("",!0),"main")}`},M=function({kind:t,account:h,name:a}){let[i,f]=[C.session?.account,t==="founder"],u=f?q():void 0,$=J=>()=>w(this,n,V).call(this,J,f),z=a?o`${e("the account of")} <b><bdi>${a}</bdi></b>`:W(k`account ${h}`);return o`<h1>${N[t]}</h1>
      <p>
        ${f?e("You become a member who also runs questions, appoints moderators and recovers accounts."):o`${W(k`This device logs in to ${z}.`)}`}
        ${t==="recovery"?e("All its other devices lose their access."):""}
      </p>
      ${i&&h&&i!==h?o`<p><b>${e("You are logged in to another account.")}</b> ${e("This logs you out of it.")}</p>`:""}
      ${this.alert()}
      ${s(this,m)?o`<p>
                ${e("You can also replace this browser\u2019s key.")} <b>${e("Its other account is then lost.")}</b>
              </p>
              ${this.button(e("Replace the key"),$(U))}`:""}
      ${this.button(u||!b()?e("Continue"):e("Continue with a new passkey"),$(()=>u??G()),"main")}
      ${!u&&b()&&f?this.button(e("I have a passkey here already"),$(()=>Y)):""}
      ${!u&&b()?this.button(e("Continue without a passkey"),$(()=>y)):""}
      ${u?"":o`<small>${e(k`Without a passkey: ${D} ${F}`)}</small>`}`},V=async function(t,h){let a=s(this,d)??await t();await x(a,L()).catch(i=>{throw i instanceof T&&g(this,d,i.status==="rejected"?void 0:a),g(this,m,a===y&&i.code==="wallet_in_use"),i}),await B(),I(h?"/members":"/portfolio",!0)},v=O([S("login-page")],v);export{v as LoginPage};
