import{a as ae}from"./chunk-CRAPT7LI.js";import"./chunk-2OBRC24K.js";import{a as x}from"./chunk-TT2NUQAY.js";import"./chunk-FA6YEIYM.js";import{A as G,C as _,Ea as z,Gb as se,Hb as oe,La as J,Na as X,T as D,Tb as V,U,Vb as re,W as Y,Wa as Z,a as o,aa as Q,ab as P,d as y,f as h,g as b,lb as ee,n as C,na as w,nb as te,p as B,qa as g,s as $,w as M,x as L,y as q,z as j}from"./chunk-SWLZOS3K.js";import{a as r,b as i,c as m,d as W,e as c,g as d,h as e,t as N}from"./chunk-6B5VW6FX.js";var H="/v1/api-keys",ve=6e4,we=864e5,ge=[[30,e("30 days")],[1,e("One day")],[365,e("One year")],[0,e("Until it is revoked")]],ie=({label:a,id:n})=>a||n;function xe({expires_at:a}){return a?a>b()?e(d`Expires ${Y(a)}`):e(d`Expired ${Y(a)}`):e("Never expires")}function Te({last_used_at:a}){return a===void 0?e("Its last use cannot be read at the moment"):a?e(d`Last used ${Y(a)}`):e("No use is recorded")}var v,l,le,ce,de,pe,me,k=class extends x{constructor(){super(...arguments);m(this,l);this.isFormOpen=!1;this.isCopied=!1;m(this,v,new g(()=>$(H)))}firstUpdated(){i(this,v).start()}render(){let t=()=>this.button(e("New API key"),async()=>this.isFormOpen=!0);return o`<h2>${e("API keys")}</h2>
      <p>${e("A key lets a program use your account. Revoke any key that you do not know.")}</p>
      ${i(this,v).show(({data:s})=>c(this,l,le).call(this,s),1)}
      ${this.made?c(this,l,de).call(this,this.made):this.isFormOpen?c(this,l,ce).call(this):t()} ${this.alert()}`}};v=new WeakMap,l=new WeakSet,le=function(t){return t.length?o`<ul class="record">
      ${te(t,({id:s})=>s,s=>o`<li class="with-button">
            <p>
              <b><bdi>${ie(s)}</bdi></b> ${s.label&&o`<code>${s.id}</code>`}<br />
              <small>
                ${s.scopes.includes("trade")?e("Reads and trades"):e("Only reads")} ·
                ${e(d`Made ${D(s.created_at)}`)} · ${xe(s)}
              </small>
              <br /><small><b>${Te(s)}</b></small>
            </p>
            ${this.button(e("Revoke"),()=>c(this,l,me).call(this,s))}
          </li>`)}
    </ul>`:o`<p class="soft">${e("You have no API keys.")}</p>`},ce=function(){return o`<form class="stack" @submit=${this.act(()=>c(this,l,pe).call(this))}>
      <label for="key-label"><b>${e("Name of the key")}</b></label>
      <input type="text" id="key-label" required maxlength="100" autocomplete="off" />
      <label for="key-days"><b>${e("How long it works")}</b></label>
      <select id="key-days">
        ${ge.map(([t,s])=>o`<option value=${t}>${s}</option>`)}
      </select>
      <label class="option"
        ><input type="checkbox" id="key-trades" /><span
          ><b>${e("Allow it to trade")}</b><br /><small
            >${_?"":e("It can also send your cash to your own wallet.")}
            ${e("Whoever has it could lose your cash. An agent can lose only what you give it.")}</small
          ></span
        ></label
      >
      <button class="main" ?disabled=${this.isBusy}>${e("Make the key")}</button>
      ${this.button(e("Cancel"),async()=>this.isFormOpen=!1)}
    </form>`},de=function({key:t,secret:s}){let p=`${t.id}:${s}`,u=()=>{this.field("key-secret").select(),navigator.clipboard?.writeText(p).then(()=>this.isCopied=!0,()=>{})};return o`<p role="status">
        <b>${e("This key is shown only this once.")}</b>
        ${N(d`The guides’ programs read it from ${o`<code>QUORUMBOOK_KEY</code>`}.`)}
      </p>
      <p class="with-button">
        <input type="text" id="key-secret" readonly aria-label=${e("Key to copy")} .value=${p} />
        <button type="button" @click=${u}>${this.isCopied?`\u2713 ${e("Copied")}`:e("Copy")}</button>
      </p>
      ${this.button(e("I have saved it"),async()=>this.made=void 0)}`},pe=async function(){let t=Number(this.field("key-days").value);try{this.made=await M(H,{label:this.field("key-label").value.trim(),scopes:this.field("key-trades").checked?["read","trade"]:["read"],expires_at:t?Math.round(b())+t*we:null}),this.isFormOpen=this.isCopied=!1}catch(s){throw s instanceof B&&s.code==="too_many_requests"&&s.retryAfterMs>ve?new Error(e("You have too many API keys, or have made too many today.")):s}finally{i(this,v).refresh()}},me=async function(t){let s={title:e(d`Revoke ${ie(t)}?`),effect:`${e("The program that uses it stops working.")} ${t.slot?e("If its budget has no other key, its orders are cancelled."):e("Its open orders stay until you cancel them.")}`,action:e("Revoke the key")};await se(s)&&(await q(`${H}/${t.id}`).finally(()=>i(this,v).refresh()),this.made?.key.id===t.id&&(this.made=void 0))},r([h()],k.prototype,"made",2),r([h()],k.prototype,"isFormOpen",2),r([h()],k.prototype,"isCopied",2),k=r([y("api-keys")],k);var he="/v1/privacy",I,f,F,ue,T=class extends C{constructor(){super(...arguments);m(this,F);this.trouble="";m(this,I);m(this,f,new g(()=>$(he)))}willUpdate(){let t=w.session?.account;t!==i(this,I)&&(W(this,I,t),i(this,f).value=void 0,t&&i(this,f).start())}render(){let t=i(this,f).value;if(!t)return"";let s=this.asked??t.public_positions;return o`${ee()}<label class="option"
        ><input
          type="checkbox"
          .checked=${re(s)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>c(this,F,ue).call(this,!s)}
        /><span
          ><b>${e("Make my positions public")}</b><br /><small
            >${e("This site then shows your shares, their cost and their profit to anybody who knows your wallet\u2019s address. Bots written for Polymarket need this.")}</small
          ></span
        ></label
      >
      ${this.trouble&&o`<p class="down" role="alert">${this.trouble}</p>`}`}};I=new WeakMap,f=new WeakMap,F=new WeakSet,ue=async function(t){this.trouble="",this.asked=t;try{i(this,f).value=await L(he,{public_positions:t})}catch(s){this.trouble=oe(j(s)),await i(this,f).start()}this.asked=void 0},r([h()],T.prototype,"trouble",2),r([h()],T.prototype,"asked",2),T=r([y("public-positions")],T);var ye=864e5,Se={1:e("One day"),7:e("One week"),30:e("30 days"),183:e("Six months"),365:e("One year"),1826:e("Five years")},fe=()=>M("/v1/play/links",{}),K=class extends C{render(){z(e("Your account"));let{account:n,address:t}=w.session??{},s=()=>this.dispatchEvent(new Event("connect",{bubbles:!0})),p=n?o`<api-keys class="panel stack"></api-keys>`:"",u=_?o`<device-panel class="panel stack"></device-panel>${p}`:o`${n&&w.status?.history?o`<statement-panel class="panel stack"></statement-panel>`:""}
          <break-panel class="panel stack"></break-panel>
          ${n?o`<public-positions class="panel stack"></public-positions>`:""} ${p}`;return o`<section class="stack narrow">
      <h1>${e("Your account")}</h1>
      <p class="panel bar odds"><b>${e("Format of odds")}</b>${Q()}</p>
      ${(_?n:t)?P(t,u):o`<button class="main" @click=${s}>${e("Log in to see it")}</button>`}
    </section>`}};K=r([y("account-page")],K);var O=class extends x{render(){let n=async()=>{let t=await J();this.link=void 0,await Z(t,(await fe()).path.split("#")[1])};return o`<h2>${e("Your devices")}</h2>
      <p>
        ${V()?e("This browser has your key, and loses it when the site\u2019s data is cleared."):""}
        ${e("Open a link on another phone, computer or browser to use your account there too.")}
        <b>${e("Whoever opens it gets into your account.")}</b>
      </p>
      ${this.link?o`<one-time-link .link=${this.link}></one-time-link>`:""}
      ${this.button(this.link?e("Make a new link"):e("Add a device"),async()=>this.link=await fe(),this.link?"":"main")}
      ${V()&&X()?this.button(e("Add a passkey on this device"),n):""}
      ${this.alert()}
      <small
        >${N(d`If you lose a device, ask the founder for a recovery link. You have account ${w.session?.account}.`)}</small
      >`}};r([h()],O.prototype,"link",2),O=r([y("device-panel")],O);async function Re(){let a=["\uFEFF"],n=G(.5).includes(",");for(let t="";t!==null;){let s=t&&`&cursor=${encodeURIComponent(t)}`,p=await $(`/v1/statement?decimal_comma=${n}${s}`);a.push(p.data.map(u=>`${u}\r
`).join("")),t=p.next_cursor}ae(`statement-${new Date(b()).toISOString().slice(0,10)}.csv`,a)}var A=class extends x{render(){return o`<h2>${e("Statement")}</h2>
      <p>
        ${e("Every deposit, trade, fee, payout and withdrawal, also of your agents, as a CSV file for spreadsheets.")}
      </p>
      ${this.button(this.isBusy?e("Preparing\u2026"):e("Download the statement"),Re)} ${this.alert()}`}};A=r([y("statement-panel")],A);var S,R,be,$e,E=class extends x{constructor(){super(...arguments);m(this,R);this.asked=0;m(this,S,new g(()=>$("/v1/break")))}firstUpdated(){i(this,S).start()}render(){return o`<h2>${e("Take a break")}</h2>
      <p>
        ${e("During a break, you and your agents cannot buy or deposit. You can still sell and withdraw. It holds for this wallet, on this site and its web APIs.")}
      </p>
      ${i(this,S).show(({ends_at:t})=>this.asked?c(this,R,$e).call(this):c(this,R,be).call(this,t),2)}
      ${this.alert()}`}};S=new WeakMap,R=new WeakSet,be=function(t){let s=Object.entries(Se).filter(([u])=>b()+Number(u)*ye>(t??0)),p=async()=>this.asked=Math.round(b())+Number(this.field("length").value)*ye;return o`${t?o`<p role="status"><b>${e(d`Your break ends on ${U(t)}.`)}</b></p>`:""}
      <label for="length"><b>${e("Length, from now")}</b></label>
      <select id="length">
        ${s.map(([u,ke])=>o`<option value=${u}>${ke}</option>`)}
      </select>
      ${this.button(t?e("Extend the break"):e("Take a break"),p)}`},$e=function(){let t=async()=>{i(this,S).value=await L("/v1/break",{ends_at:this.asked}),this.asked=0,dispatchEvent(new Event("access-changed"))};return o`<p role="alert">
        ${e(d`It lasts until ${U(this.asked)}, and cancels your open orders.`)}
        <b>${e("It cannot be shortened or undone.")}</b>
      </p>
      ${this.button(e("Back"),async()=>this.asked=0)}
      ${this.button(this.isBusy?e("One moment\u2026"):e("Begin the break"),t,"main")}`},r([h()],E.prototype,"asked",2),E=r([y("break-panel")],E);export{K as AccountPage,E as BreakPanel,O as DevicePanel,A as StatementPanel};
