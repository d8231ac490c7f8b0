import{$a as T,Aa as A,E as q,G as F,Hb as E,La as z,Na as Q,Oa as g,Pa as X,Qa as p,Ra as h,Sa as Z,Ta as D,Ua as J,_a as tt,a,d as W,dc as j,f as k,j as O,n as _,p as Y,qa as c,s as B,ta as K,w as H,y as U,za as V}from"./chunk-V7LE6ZEI.js";import{a as d,b as l,c as v,d as P,e as n,g as $,h as t,i as u}from"./chunk-QR4VDYGK.js";var pt=4,ht=40,dt=250,ft=6e4,ot=t("Only this browser has your key. If you clear this site\u2019s data, you need a link from the founder."),bt=t("In a chat app, first choose \u201COpen in browser\u201D in its menu."),yt=t("Joined on another device? Open Portfolio there, and choose \u201CAdd a device\u201D. If it is lost, ask the founder for a link."),wt=t("This key has no account here yet."),et=t("Your play money is on its way, but takes longer than usual. Try again in a minute."),w=new K(()=>B("/v1/play")),$t=w.start();h()&&Q(import("./passkey-KFVXZY3A.js")).catch(()=>{});var M=()=>!!w.value?.invitation_only&&!u.invitation;async function vt(){return h()?X().catch(i=>{if(z(i)==="passkey_unsupported")return p;throw i}):p}var L=()=>J()??(Z()?g:u.storedSecret?p:void 0);async function kt(){let i=u.invitation??"";try{return!!(await V(()=>H("/v1/play/join",{invitation:i}))).account}catch(r){if(!(r instanceof Y&&r.code.startsWith("invitation_")))throw r;if(delete u.invitation,await w.start(),i&&w.isKnown&&!w.value.invitation_only)return!1;throw r}}async function st(i,r){if(c.session?.address||await tt(await i()),!r&&!c.session?.account)throw new Error(wt);await gt()}async function gt(){if(j()&&navigator.storage?.persist?.().catch(()=>{}),!c.session?.account){for(let i=1;!await kt();i++)if(i===pt)throw new Error(et);delete u.invitation;for(let i=1;!(await c.loadSession()).account;i++){if(i===ht)throw new Error(et);await new Promise(r=>setTimeout(r,dt))}}}async function Bt(){let i=O();await $t;let r=L(),e=r||!M();try{await(r?st(()=>r,!1):C())}catch(s){return await C(E(T(s))),!1}return!!(e&&c.session?.account)&&O()-i<ft}async function C(i="",r=!1){if(document.querySelector("join-dialog"))return;let e=Object.assign(new m,{trouble:i,isMember:r});document.body.append(e),w.start(),await new Promise(s=>e.addEventListener("close",s,{capture:!0}))}var S,b,o,it,G,nt,N,at,rt,lt,ct,f,y,m=class extends _{constructor(){super(...arguments);v(this,o);this.trouble="";this.isMember=!1;this.waits="";this.lacksName=!1;v(this,S,!1);v(this,b,"");v(this,y,()=>this.querySelector("dialog")?.close())}firstUpdated(){this.querySelector("dialog").showModal()}render(){l(this,S)||P(this,S,M());let e=!!c.session?.address,s=e||!this.isMember;return a`<dialog class="panel connect" aria-labelledby="join" @close=${()=>this.remove()}>
      <div class="bar">
        <h2 id="join">${s?t($`Join ${A.name}`):t($`Log in to ${A.name}`)}</h2>
        <button class="close" aria-label=${t("Close")} @click=${l(this,y)}>✕</button>
      </div>
      ${this.lacksName?n(this,o,nt).call(this):n(this,o,it).call(this,e,s)}
    </dialog>`}};S=new WeakMap,b=new WeakMap,o=new WeakSet,it=function(e,s){return a`${s?w.show(({grant:R})=>a`<p><b>${t("New here?")}</b> ${t($`You get ${F(R)} of play money. It costs nothing.`)}</p>`,1):""}
      ${s&&l(this,S)?n(this,o,at).call(this):""} ${s?n(this,o,G).call(this):""}
      <p class="note" role="alert">${this.trouble}</p>
      ${e?n(this,o,rt).call(this):a`${s?n(this,o,lt).call(this):""}${n(this,o,ct).call(this)}`}
      <small>${yt}</small>
      ${s?"":a`<button @click=${()=>this.isMember=!1}>${t("Join as a new member")}</button>`}`},G=function(){let e=({target:s})=>P(this,b,s.value.trim());return a`<p>
      <label for="member-name"><b>${t("Your name on the public leaderboard (optional)")}</b></label>
      <input type="text" id="member-name" maxlength="24" autocomplete="nickname" .value=${l(this,b)} @input=${e} />
    </p>`},nt=function(){return a`<p>${t("You have joined, but your name was not saved.")}</p>
      ${n(this,o,G).call(this)}
      <p class="note" role="alert">${this.trouble}</p>
      <button class="main" @click=${()=>n(this,o,N).call(this)}>${t("Save")}</button>
      <button @click=${l(this,y)}>${t("Go on without a name")}</button>`},N=async function(){try{l(this,b)&&await U("/v1/leaderboard/me",{name:l(this,b)}),l(this,y).call(this)}catch(e){[this.lacksName,this.trouble]=[!0,E(T(e))]}},at=function(){let e=({target:s})=>{u.invitation=s.value.trim()};return a`<p>
      <label for="invitation"><b>${t("Invitation code or link")}</b></label>
      <input type="text" id="invitation" autocomplete="off" spellcheck="false" @input=${e} />
    </p>`},rt=function(){let e=()=>c.leave().then(()=>this.trouble="",s=>this.trouble=T(s));return a`${n(this,o,f).call(this,t("Get your play money"),()=>p,!0,!0)}
      <button ?disabled=${!!this.waits} @click=${e}>${t("Log in another way")}</button>`},lt=function(){let e=!L(),s=h()?t("Sign up without a passkey"):t("Sign up with a browser key");return a`${h()?n(this,o,f).call(this,t("Sign up with a passkey"),vt,e,!0):""}
      ${u.storedSecret&&!this.waits?"":n(this,o,f).call(this,s,()=>p,e&&!h(),!0)}
      <small>${h()?`${t("Without a passkey:")} `:""}${ot} ${bt}</small>
      <h3 class="under">${t("Been here before?")}</h3>`},ct=function(){let e=L()??(this.isMember&&g);return a`${h()?n(this,o,f).call(this,t("Log in with your passkey"),()=>g,e===g):""}
    ${u.storedSecret?n(this,o,f).call(this,t("Log in with this browser"),()=>p,e===p):""}
    ${D().map(s=>n(this,o,f).call(this,t($`Use ${s.name}`),()=>s,!1))}`},f=function(e,s,R,x=!1){let ut=async()=>{if(x&&!c.session?.address&&M())return this.trouble=t("You need an invitation to join."),this.querySelector("#invitation")?.focus();[this.waits,this.trouble]=[e,""],await st(s,x).then(x?()=>n(this,o,N).call(this):l(this,y),mt=>this.trouble=E(T(mt))),this.waits=""};return a`<button class=${R?"main":""} ?disabled=${!!this.waits} @click=${ut}>
      ${this.waits===e?t("One moment\u2026"):e}
    </button>`},y=new WeakMap,d([k()],m.prototype,"trouble",2),d([k()],m.prototype,"isMember",2),d([k()],m.prototype,"waits",2),d([k()],m.prototype,"lacksName",2),m=d([W("join-dialog")],m);var I=class extends _{render(){return a`<section class="panel money" aria-labelledby="play">
      <h2 id="play">${t("Play money")}</h2>
      <p>
        ${t($`Each new user gets ${q}. Bet well to get more. There are no deposits and no withdrawals.`)}
      </p>
      ${c.session?.account?a`<a class="button" href="/account">${t("Add a device")}</a>`:a`<button class="main" @click=${()=>C()}>${t("Get your play money")}</button>`}
      ${j()?a`<p><b>${t("You have no passkey.")}</b> ${ot} ${t("Safari clears it after a week without a visit.")}</p>`:""}
    </section>`}};I=d([W("play-panel")],I);export{ot as a,bt as b,vt as c,L as d,gt as e,Bt as f,C as g,m as h,I as i};
