import{Aa as K,B as G,Ba as u,Bb as _,Ca as m,D as U,Da as V,Ea as z,Fa as Q,La as X,Ma as S,Mb as x,a,d as P,f as g,j as I,la as l,n as W,na as q,p as C,s as L,sa as Y,v as N,va as F,xa as H,ya as O,za as b}from"./chunk-RMJZZPJO.js";import{a as f,b as w,c as k,d as M,e as r,g as y,h as t,i as c}from"./chunk-TFBKVSUY.js";var at=4,rt=40,lt=250,ct=6e4,D=t("Only this browser has your key. If you clear this site\u2019s data, you need a link from the founder."),ut=t("In a chat app, first choose \u201COpen in browser\u201D in its menu."),mt=t("Joined on another device? Open Portfolio there, and choose \u201CAdd a device\u201D. If it is lost, ask the founder for a link."),pt=t("This key has no account here yet."),Z=t("Your play money is on its way, but takes longer than usual. Try again in a minute."),h=new q(()=>L("/v1/play")),dt=h.start();m()&&H(import("./passkey-GR64CZTO.js")).catch(()=>{});var R=()=>!!h.value?.invitation_only&&!c.invitation;async function ht(){return m()?K().catch(s=>{if(F(s)==="passkey_unsupported")return u;throw s}):u}var A=()=>Q()??(V()?b:c.storedSecret?u:void 0);async function ft(){let s=c.invitation??"";try{return!!(await Y(()=>N("/v1/play/join",{invitation:s}))).account}catch(n){if(!(n instanceof C&&n.code.startsWith("invitation_")))throw n;if(delete c.invitation,await h.start(),s&&h.isKnown&&!h.value.invitation_only)return!1;throw n}}async function J(s,n){if(l.session?.address||await X(await s()),!n&&!l.session?.account)throw new Error(pt);await yt()}async function yt(){if(x()&&navigator.storage?.persist?.().catch(()=>{}),!l.session?.account){for(let s=1;!await ft();s++)if(s===at)throw new Error(Z);delete c.invitation;for(let s=1;!(await l.loadSession()).account;s++){if(s===rt)throw new Error(Z);await new Promise(n=>setTimeout(n,lt))}}}async function Bt(){let s=I();await dt;let n=A(),e=n||!R();try{await(n?J(()=>n,!1):j())}catch(o){return await j(_(S(o))),!1}return!!(e&&l.session?.account)&&I()-s<ct}async function j(s="",n=!1){if(document.querySelector("join-dialog"))return;let e=Object.assign(new p,{trouble:s,isMember:n});document.body.append(e),h.start(),await new Promise(o=>e.addEventListener("close",o,{capture:!0}))}var $,i,tt,et,ot,st,d,v,p=class extends W{constructor(){super(...arguments);k(this,i);this.trouble="";this.isMember=!1;this.waits="";k(this,$,!1);k(this,v,()=>this.querySelector("dialog")?.close())}firstUpdated(){this.querySelector("dialog").showModal()}render(){w(this,$)||M(this,$,R());let e=!!l.session?.address,o=e||!this.isMember;return a`<dialog class="panel connect" aria-labelledby="join" @close=${()=>this.remove()}>
      <div class="bar">
        <h2 id="join">${o?t(y`Join ${O.name}`):t(y`Log in to ${O.name}`)}</h2>
        <button class="close" aria-label=${t("Close")} @click=${w(this,v)}>✕</button>
      </div>
      ${o?h.show(({grant:E})=>a`<p><b>${t("New here?")}</b> ${t(y`You get ${U(E)} of play money. It costs nothing.`)}</p>`,1):""}
      ${o&&w(this,$)?r(this,i,tt).call(this):""}
      <p class="note" role="alert">${this.trouble}</p>
      ${e?r(this,i,et).call(this):a`${o?r(this,i,ot).call(this):""}${r(this,i,st).call(this)}`}
      <small>${mt}</small>
      ${o?"":a`<button @click=${()=>this.isMember=!1}>${t("Join as a new member")}</button>`}
    </dialog>`}};$=new WeakMap,i=new WeakSet,tt=function(){let e=({target:o})=>{c.invitation=o.value.trim()};return a`<p>
      <label for="invitation"><b>${t("Invitation code or link")}</b></label>
      <input type="text" id="invitation" autocomplete="off" spellcheck="false" @input=${e} />
    </p>`},et=function(){let e=()=>l.leave().then(()=>this.trouble="",o=>this.trouble=S(o));return a`${r(this,i,d).call(this,t("Get your play money"),()=>u,!0,!0)}
      <button ?disabled=${!!this.waits} @click=${e}>${t("Log in another way")}</button>`},ot=function(){let e=!A(),o=m()?t("Sign up without a passkey"):t("Sign up with a browser key");return a`${m()?r(this,i,d).call(this,t("Sign up with a passkey"),ht,e,!0):""}
      ${c.storedSecret&&!this.waits?"":r(this,i,d).call(this,o,()=>u,e&&!m(),!0)}
      <small>${m()?`${t("Without a passkey:")} `:""}${D} ${ut}</small>
      <h3 class="under">${t("Been here before?")}</h3>`},st=function(){let e=A()??(this.isMember&&b);return a`${m()?r(this,i,d).call(this,t("Log in with your passkey"),()=>b,e===b):""}
    ${c.storedSecret?r(this,i,d).call(this,t("Log in with this browser"),()=>u,e===u):""}
    ${z().map(o=>r(this,i,d).call(this,t(y`Use ${o.name}`),()=>o,!1))}`},d=function(e,o,E,B=!1){let it=async()=>{if(B&&!l.session?.address&&R())return this.trouble=t("You need an invitation to join."),this.querySelector("input")?.focus();[this.waits,this.trouble]=[e,""],await J(o,B).then(w(this,v),nt=>this.trouble=_(S(nt))),this.waits=""};return a`<button class=${E?"main":""} ?disabled=${!!this.waits} @click=${it}>
      ${this.waits===e?t("One moment\u2026"):e}
    </button>`},v=new WeakMap,f([g()],p.prototype,"trouble",2),f([g()],p.prototype,"isMember",2),f([g()],p.prototype,"waits",2),p=f([P("join-dialog")],p);var T=class extends W{render(){return a`<section class="panel money" aria-labelledby="play">
      <h2 id="play">${t("Play money")}</h2>
      <p>
        ${t(y`Each new user gets ${G}. Bet well to get more. There are no deposits and no withdrawals.`)}
      </p>
      ${l.session?.account?a`<a class="button" href="/account">${t("Add a device")}</a>`:a`<button class="main" @click=${()=>j()}>${t("Get your play money")}</button>`}
      ${x()?a`<p><b>${t("You have no passkey.")}</b> ${D} ${t("Safari clears it after a week without a visit.")}</p>`:""}
    </section>`}};T=f([P("play-panel")],T);export{D as a,ut as b,ht as c,A as d,yt as e,Bt as f,j as g,p as h,T as i};
