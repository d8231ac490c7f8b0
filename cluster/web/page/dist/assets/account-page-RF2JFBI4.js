import{a as ae}from"./chunk-CRAPT7LI.js";import"./chunk-EY6TDVLX.js";import{a as x}from"./chunk-B4RRR3A5.js";import"./chunk-S3ITOW5Q.js";import{A as G,C as I,Ga as z,Hb as se,Ib as oe,Na as J,Pa as X,Ub as V,V as D,W as K,Wb as re,Y,Ya as Z,a as o,ca as Q,cb as P,d as y,f as h,g as f,mb as ee,n as C,ob as te,p as q,pa as w,s as $,sa as g,w as M,x as L,y as B,z as j}from"./chunk-3F7Z6WTU.js";import{a as r,b as i,c as m,d as W,e as d,g as c,h as e,u as N}from"./chunk-XUZFRRU7.js";var H="/v1/api-keys",ve=6e4,we=864e5,ge=[[30,e("30 days")],[1,e("One day")],[365,e("One year")],[0,e("Until it is revoked")]],ie=({label:a,id:n})=>a||n;function xe({expires_at:a}){return a?a>f()?e(c`Expires ${Y(a)}`):e(c`Expired ${Y(a)}`):e("Never expires")}function Te({last_used_at:a}){return a===void 0?e("Its last use cannot be read at the moment"):a?e(c`Last used ${Y(a)}`):e("No use is recorded")}var v,l,le,de,ce,pe,me,k=class extends x{constructor(){super(...arguments);m(this,l);this.isFormOpen=!1;this.isCopied=!1;m(this,v,new g(()=>$(H)))}firstUpdated(){i(this,v).start()}render(){let t=()=>this.button(e("New API key"),async()=>this.isFormOpen=!0);return o`<h2>${e("API keys")}</h2>
      <p>${e("A key lets a program use your account. Revoke any key that you do not know.")}</p>
      ${i(this,v).show(({data:s})=>d(this,l,le).call(this,s),1)}
      ${this.made?d(this,l,ce).call(this,this.made):this.isFormOpen?d(this,l,de).call(this):t()} ${this.alert()}`}};v=new WeakMap,l=new WeakSet,le=function(t){return t.length?o`<ul class="record">
      ${te(t,({id:s})=>s,s=>o`<li class="with-button">
            <p>
              <b><bdi>${ie(s)}</bdi></b> ${s.label&&o`<code>${s.id}</code>`}<br />
              <small>
                ${s.scopes.includes("trade")?e("Reads and trades"):e("Only reads")} ·
                ${e(c`Made ${D(s.created_at)}`)} · ${xe(s)}
              </small>
              <br /><small><b>${Te(s)}</b></small>
            </p>
            ${this.button(e("Revoke"),()=>d(this,l,me).call(this,s))}
          </li>`)}
    </ul>`:o`<p class="soft">${e("You have no API keys.")}</p>`},de=function(){return o`<form class="stack" @submit=${this.act(()=>d(this,l,pe).call(this))}>
      <label for="key-label"><b>${e("Name of the key")}</b></label>
      <input type="text" id="key-label" required maxlength="100" autocomplete="off" />
      <label for="key-days"><b>${e("How long it works")}</b></label>
      <select id="key-days">
        ${ge.map(([t,s])=>o`<option value=${t}>${s}</option>`)}
      </select>
      <label class="option"
        ><input type="checkbox" id="key-trades" /><span
          ><b>${e("Allow it to trade")}</b><br /><small
            >${I?"":e("It can also send your cash to your own wallet.")}
            ${e("Whoever has it could lose your cash. An agent can lose only what you give it.")}</small
          ></span
        ></label
      >
      <button class="main" ?disabled=${this.isBusy}>${e("Make the key")}</button>
      ${this.button(e("Cancel"),async()=>this.isFormOpen=!1)}
    </form>`},ce=function({key:t,secret:s}){let p=`${t.id}:${s}`,u=()=>{this.field("key-secret").select(),navigator.clipboard?.writeText(p).then(()=>this.isCopied=!0,()=>{})};return o`<p role="status">
        <b>${e("This key is shown only this once.")}</b>
        ${N(c`The guides’ programs read it from ${o`<code>QUORUMBOOK_KEY</code>`}.`)}
      </p>
      <p class="with-button">
        <input type="text" id="key-secret" readonly aria-label=${e("Key to copy")} .value=${p} />
        <button type="button" @click=${u}>${this.isCopied?`\u2713 ${e("Copied")}`:e("Copy")}</button>
      </p>
      ${this.button(e("I have saved it"),async()=>this.made=void 0)}`},pe=async function(){let t=Number(this.field("key-days").value);try{this.made=await M(H,{label:this.field("key-label").value.trim(),scopes:this.field("key-trades").checked?["read","trade"]:["read"],expires_at:t?Math.round(f())+t*we:null}),this.isFormOpen=this.isCopied=!1}catch(s){throw s instanceof q&&s.code==="too_many_requests"&&s.retryAfterMs>ve?new Error(e("You have too many API keys, or have made too many today.")):s}finally{i(this,v).refresh()}},me=async function(t){let s={title:e(c`Revoke ${ie(t)}?`),effect:`${e("The program that uses it stops working.")} ${t.slot?e("If its budget has no other key, its orders are cancelled."):e("Its open orders stay until you cancel them.")}`,action:e("Revoke the key")};await se(s)&&(await B(`${H}/${t.id}`).finally(()=>i(this,v).refresh()),this.made?.key.id===t.id&&(this.made=void 0))},r([h()],k.prototype,"made",2),r([h()],k.prototype,"isFormOpen",2),r([h()],k.prototype,"isCopied",2),k=r([y("api-keys")],k);var he="/v1/privacy",O,b,F,ue,T=class extends C{constructor(){super(...arguments);m(this,F);this.trouble="";m(this,O);m(this,b,new g(()=>$(he)))}willUpdate(){let t=w.session?.account;t!==i(this,O)&&(W(this,O,t),i(this,b).value=void 0,t&&i(this,b).start())}render(){let t=i(this,b).value;if(!t)return"";let s=this.asked??t.public_positions;return o`${ee()}<label class="option"
        ><input
          type="checkbox"
          .checked=${re(s)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>d(this,F,ue).call(this,!s)}
        /><span
          ><b>${e("Make my positions public")}</b><br /><small
            >${e("This site then shows your shares, their cost and their profit to anybody who knows your wallet\u2019s address. Bots written for Polymarket need this.")}</small
          ></span
        ></label
      >
      ${this.trouble&&o`<p class="down" role="alert">${this.trouble}</p>`}`}};O=new WeakMap,b=new WeakMap,F=new WeakSet,ue=async function(t){this.trouble="",this.asked=t;try{i(this,b).value=await L(he,{public_positions:t})}catch(s){this.trouble=oe(j(s)),await i(this,b).start()}this.asked=void 0},r([h()],T.prototype,"trouble",2),r([h()],T.prototype,"asked",2),T=r([y("public-positions")],T);var ye=864e5,Re={1:e("One day"),7:e("One week"),30:e("30 days"),183:e("Six months"),365:e("One year"),1826:e("Five years")},be=()=>M("/v1/play/links",{}),A=class extends C{render(){z(e("Your account"));let{account:n,address:t}=w.session??{},s=()=>this.dispatchEvent(new Event("connect",{bubbles:!0})),p=n?o`<api-keys class="panel stack"></api-keys>`:"",u=I?o`<device-panel class="panel stack"></device-panel>${p}`:o`${n&&w.status?.history?o`<statement-panel class="panel stack"></statement-panel>`:""}
          <break-panel class="panel stack"></break-panel>
          ${n?o`<public-positions class="panel stack"></public-positions>`:""} ${p}`;return o`<section class="stack narrow">
      <h1>${e("Your account")}</h1>
      <p class="panel bar odds"><b>${e("Format of odds")}</b>${Q()}</p>
      ${(I?n:t)?P(t,u):o`<button class="main" @click=${s}>${e("Log in to see it")}</button>`}
    </section>`}};A=r([y("account-page")],A);var S=class extends x{render(){let n=async()=>{let t=await J();this.link=void 0,await Z(t,(await be()).path.split("#")[1])};return o`<h2>${e("Your devices")}</h2>
      <p>
        ${V()?e("This browser has your key, and loses it when the site\u2019s data is cleared."):""}
        ${e("Open a link on another phone, computer or browser to use your account there too.")}
        <b>${e("Whoever opens it gets into your account.")}</b>
      </p>
      ${this.link?o`<one-time-link .link=${this.link}></one-time-link>`:""}
      ${this.button(this.link?e("Make a new link"):e("Add a device"),async()=>this.link=await be(),this.link?"":"main")}
      ${V()&&X()?this.button(e("Add a passkey on this device"),n):""}
      ${this.alert()}
      <small
        >${N(c`If you lose a device, ask the founder for a recovery link. You have account ${w.session?.account}.`)}</small
      >`}};r([h()],S.prototype,"link",2),S=r([y("device-panel")],S);async function _e(){let a=["\uFEFF"],n=G(.5).includes(",");for(let t="";t!==null;){let s=t&&`&cursor=${encodeURIComponent(t)}`,p=await $(`/v1/statement?decimal_comma=${n}${s}`);a.push(p.data.map(u=>`${u}\r
`).join("")),t=p.next_cursor}ae(`statement-${new Date(f()).toISOString().slice(0,10)}.csv`,a)}var U=class extends x{render(){return o`<h2>${e("Statement")}</h2>
      <p>
        ${e("Every deposit, trade, fee, payout and withdrawal, also of your agents, as a CSV file for spreadsheets.")}
      </p>
      ${this.button(this.isBusy?e("Preparing\u2026"):e("Download the statement"),_e)} ${this.alert()}`}};U=r([y("statement-panel")],U);var R,_,fe,$e,E=class extends x{constructor(){super(...arguments);m(this,_);this.asked=0;m(this,R,new g(()=>$("/v1/break")))}firstUpdated(){i(this,R).start()}render(){return o`<h2>${e("Take a break")}</h2>
      <p>
        ${e("During a break, you and your agents cannot buy or deposit. You can still sell and withdraw. It holds for this wallet, on this site and its web APIs.")}
      </p>
      ${i(this,R).show(({ends_at:t})=>this.asked?d(this,_,$e).call(this):d(this,_,fe).call(this,t),2)}
      ${this.alert()}`}};R=new WeakMap,_=new WeakSet,fe=function(t){let s=Object.entries(Re).filter(([u])=>f()+Number(u)*ye>(t??0)),p=async()=>this.asked=Math.round(f())+Number(this.field("length").value)*ye;return o`${t?o`<p role="status"><b>${e(c`Your break ends on ${K(t)}.`)}</b></p>`:""}
      <label for="length"><b>${e("Length, from now")}</b></label>
      <select id="length">
        ${s.map(([u,ke])=>o`<option value=${u}>${ke}</option>`)}
      </select>
      ${this.button(t?e("Extend the break"):e("Take a break"),p)}`},$e=function(){let t=async()=>{i(this,R).value=await L("/v1/break",{ends_at:this.asked}),this.asked=0,dispatchEvent(new Event("access-changed"))};return o`<p role="alert">
        ${e(c`It lasts until ${K(this.asked)}, and cancels your open orders.`)}
        <b>${e("It cannot be shortened or undone.")}</b>
      </p>
      ${this.button(e("Back"),async()=>this.asked=0)}
      ${this.button(this.isBusy?e("One moment\u2026"):e("Begin the break"),t,"main")}`},r([h()],E.prototype,"asked",2),E=r([y("break-panel")],E);export{A as AccountPage,E as BreakPanel,S as DevicePanel,U as StatementPanel};
