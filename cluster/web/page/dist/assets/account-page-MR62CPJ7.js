import{c as pe,d as me,e as he}from"./chunk-UYJC2IHR.js";import{a as de}from"./chunk-CRAPT7LI.js";import"./chunk-U44PFHI2.js";import"./chunk-ZBROO2HV.js";import{a as x}from"./chunk-XZWFM3DE.js";import{A as J,B as Q,C as X,E as I,Ha as te,Hb as le,Pa as se,Ra as oe,Vb as ce,X as Z,Y as H,_ as F,_a as re,a as o,d as y,dc as K,ea as P,eb as ae,f as u,fc as ue,g as b,ha as ee,n as M,p as D,qa as g,rb as ie,s as $,ta as k,tb as ne,u as z,w as Y,y as A}from"./chunk-V7LE6ZEI.js";import{a as i,b as a,c as p,d as B,e as m,g as h,h as e,u as G}from"./chunk-QR4VDYGK.js";var q="/v1/api-keys",Ee=6e4,Ne=864e5,Le=[[30,e("30 days")],[1,e("One day")],[365,e("One year")],[0,e("Until it is revoked")]],ye=({label:r,id:n})=>r||n;function Ce({expires_at:r}){return r?r>b()?e(h`Expires ${F(r)}`):e(h`Expired ${F(r)}`):e("Never expires")}function Me({last_used_at:r}){return r===void 0?e("Its last use cannot be read at the moment"):r?e(h`Last used ${F(r)}`):e("No use is recorded")}var O,w,l,be,$e,ke,ve,we,v=class extends x{constructor(){super(...arguments);p(this,l);this.isFormOpen=!1;this.copied="";p(this,O,new k(async()=>(await z("/v1/cards?limit=20",5)).data.find(({series:t,markets:s})=>!t&&s[0]?.state==="open")));p(this,w,new k(()=>$(q)))}firstUpdated(){a(this,w).start()}render(){let t=()=>this.button(e("New API key"),async()=>this.isFormOpen=!0);return o`<h2>${e("API keys")}</h2>
      <p>${e("A key lets a program use your account. Revoke any key that you do not know.")} ${pe()}</p>
      ${a(this,w).show(({data:s})=>m(this,l,be).call(this,s),1)}
      ${this.made?m(this,l,ke).call(this,this.made):this.isFormOpen?m(this,l,$e).call(this):t()} ${this.alert()}`}};O=new WeakMap,w=new WeakMap,l=new WeakSet,be=function(t){return t.length?o`<ul class="record">
      ${ne(t,({id:s})=>s,s=>o`<li class="with-button">
            <p>
              <b><bdi>${ye(s)}</bdi></b> ${s.label&&o`<code>${s.id}</code>`}<br />
              <small>
                ${s.scopes.includes("trade")?e("Reads and trades"):e("Only reads")} ·
                ${e(h`Made ${Z(s.created_at)}`)} · ${Ce(s)}
              </small>
              <br /><small><b>${Me(s)}</b></small>
            </p>
            ${this.button(e("Revoke"),()=>m(this,l,we).call(this,s))}
          </li>`)}
    </ul>`:o`<p class="soft">${e("You have no API keys.")}</p>`},$e=function(){return o`<form class="stack" @submit=${this.act(()=>m(this,l,ve).call(this))}>
      <label for="key-label"><b>${e("Name of the key")}</b></label>
      <input type="text" id="key-label" required maxlength="100" autocomplete="off" />
      <label for="key-days"><b>${e("How long it works")}</b></label>
      <select id="key-days">
        ${Le.map(([t,s])=>o`<option value=${t}>${s}</option>`)}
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
    </form>`},ke=function({key:t,secret:s}){let c=`${t.id}:${s}`,d=t.scopes.includes("trade")?a(this,O).value:void 0,C=me(c,d?.markets[0].id),j=(S,Ie,Oe)=>o`<button type="button" @click=${()=>{S==="key-secret"?this.field(S).select():getSelection()?.selectAllChildren(this.field(S)),navigator.clipboard?.writeText(Oe).then(()=>this.copied=S,()=>{})}}>${this.copied===S?`\u2713 ${e("Copied")}`:Ie}</button>`;return o`<p role="status"><b>${e("This key is shown only this once.")}</b></p>
      <p class="with-button">
        <input type="text" id="key-secret" readonly aria-label=${e("Key to copy")} .value=${c} />
        ${j("key-secret",e("Copy"),c)}
      </p>
      <p>${he(d&&ee(d))}</p>
      <pre id="first-program">${C}</pre>
      ${j("first-program",e("Copy the lines"),C)}
      ${this.button(e("I have saved it"),async()=>this.made=void 0)}`},ve=async function(){let t=Number(this.field("key-days").value);await a(this,O).start();try{this.made=await Y(q,{label:this.field("key-label").value.trim(),scopes:this.field("key-trades").checked?["read","trade"]:["read"],expires_at:t?Math.round(b())+t*Ne:null}),[this.isFormOpen,this.copied]=[!1,""]}catch(s){throw s instanceof D&&s.code==="too_many_requests"&&s.retryAfterMs>Ee?new Error(e("You have too many API keys, or have made too many today.")):s}finally{a(this,w).refresh()}},we=async function(t){let s={title:e(h`Revoke ${ye(t)}?`),effect:`${e("The program that uses it stops working.")} ${t.slot?e("If its budget has no other key, its orders are cancelled."):e("Its open orders stay until you cancel them.")}`,action:e("Revoke the key")};await ce(s)&&(await J(`${q}/${t.id}`).finally(()=>a(this,w).refresh()),this.made?.key.id===t.id&&(this.made=void 0))},i([u()],v.prototype,"made",2),i([u()],v.prototype,"isFormOpen",2),i([u()],v.prototype,"copied",2),v=i([y("api-keys")],v);var ge="/v1/privacy",E,f,U,xe,T=class extends M{constructor(){super(...arguments);p(this,U);this.trouble="";p(this,E);p(this,f,new k(()=>$(ge)))}willUpdate(){let t=g.session?.account;t!==a(this,E)&&(B(this,E,t),a(this,f).value=void 0,t&&a(this,f).start())}render(){let t=a(this,f).value;if(!t)return"";let s=this.asked??t.public_positions;return o`${ie()}<label class="option"
        ><input
          type="checkbox"
          .checked=${ue(s)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>m(this,U,xe).call(this,!s)}
        /><span
          ><b>${e("Make my positions public")}</b><br /><small
            >${e("This site then shows your shares, their cost and their profit to anybody who knows your wallet\u2019s address. Bots written for Polymarket need this.")}</small
          ></span
        ></label
      >
      ${this.trouble&&o`<p class="down" role="alert">${this.trouble}</p>`}`}};E=new WeakMap,f=new WeakMap,U=new WeakSet,xe=async function(t){this.trouble="",this.asked=t;try{a(this,f).value=await A(ge,{public_positions:t})}catch(s){this.trouble=le(Q(s)),await a(this,f).start()}this.asked=void 0},i([u()],T.prototype,"trouble",2),i([u()],T.prototype,"asked",2),T=i([y("public-positions")],T);var Te=864e5,Ye={1:e("One day"),7:e("One week"),30:e("30 days"),183:e("Six months"),365:e("One year"),1826:e("Five years")},Re=()=>Y("/v1/play/links",{}),V=class extends M{render(){te(e("Your account"));let{account:n,address:t}=g.session??{},s=()=>this.dispatchEvent(new Event("connect",{bubbles:!0})),c=n?o`<api-keys class="panel stack"></api-keys>`:"",d=I?o`<device-panel class="panel stack"></device-panel>${c}`:o`${n&&g.status?.history?o`<statement-panel class="panel stack"></statement-panel>`:""}
          <break-panel class="panel stack"></break-panel>
          ${n?o`<public-positions class="panel stack"></public-positions>`:""} ${c}`;return o`<section class="stack narrow">
      <h1>${e("Your account")}</h1>
      <p class="panel bar odds"><b>${e("Format of odds")}</b>${P()}</p>
      ${(I?n:t)?ae(t,d):o`<button class="main" @click=${s}>${e("Log in to see it")}</button>`}
    </section>`}};V=i([y("account-page")],V);var N=class extends x{render(){let n=async()=>{let t=await se();this.link=void 0,await re(t,(await Re()).path.split("#")[1])};return o`<h2>${e("Your devices")}</h2>
      <p>
        ${K()?e("This browser has your key, and loses it when the site\u2019s data is cleared."):""}
        ${e("Open a link on another phone, computer or browser to use your account there too.")}
        <b>${e("Whoever opens it gets into your account.")}</b>
      </p>
      ${this.link?o`<one-time-link .link=${this.link}></one-time-link>`:""}
      ${this.button(this.link?e("Make a new link"):e("Add a device"),async()=>this.link=await Re(),this.link?"":"main")}
      ${K()&&oe()?this.button(e("Add a passkey on this device"),n):""}
      ${this.alert()}
      <small
        >${G(h`If you lose a device, ask the founder for a recovery link. You have account ${g.session?.account}.`)}</small
      >`}};i([u()],N.prototype,"link",2),N=i([y("device-panel")],N);async function Ae(){let r=["\uFEFF"],n=X(.5).includes(",");for(let t="";t!==null;){let s=t&&`&cursor=${encodeURIComponent(t)}`,c=await $(`/v1/statement?decimal_comma=${n}${s}`);r.push(c.data.map(d=>`${d}\r
`).join("")),t=c.next_cursor}de(`statement-${new Date(b()).toISOString().slice(0,10)}.csv`,r)}var W=class extends x{render(){return o`<h2>${e("Statement")}</h2>
      <p>
        ${e("Every deposit, trade, fee, payout and withdrawal, also of your agents, as a CSV file for spreadsheets.")}
      </p>
      ${this.button(this.isBusy?e("Preparing\u2026"):e("Download the statement"),Ae)} ${this.alert()}`}};W=i([y("statement-panel")],W);var R,_,_e,Se,L=class extends x{constructor(){super(...arguments);p(this,_);this.asked=0;p(this,R,new k(()=>$("/v1/break")))}firstUpdated(){a(this,R).start()}render(){return o`<h2>${e("Take a break")}</h2>
      <p>
        ${e("During a break, you and your agents cannot buy or deposit. You can still sell and withdraw. It holds for this wallet, on this site and its web APIs.")}
      </p>
      ${a(this,R).show(({ends_at:t})=>this.asked?m(this,_,Se).call(this):m(this,_,_e).call(this,t),2)}
      ${this.alert()}`}};R=new WeakMap,_=new WeakSet,_e=function(t){let s=Object.entries(Ye).filter(([d])=>b()+Number(d)*Te>(t??0)),c=async()=>this.asked=Math.round(b())+Number(this.field("length").value)*Te;return o`${t?o`<p role="status"><b>${e(h`Your break ends on ${H(t)}.`)}</b></p>`:""}
      <label for="length"><b>${e("Length, from now")}</b></label>
      <select id="length">
        ${s.map(([d,C])=>o`<option value=${d}>${C}</option>`)}
      </select>
      ${this.button(t?e("Extend the break"):e("Take a break"),c)}`},Se=function(){let t=async()=>{a(this,R).value=await A("/v1/break",{ends_at:this.asked}),this.asked=0,dispatchEvent(new Event("access-changed"))};return o`<p role="alert">
        ${e(h`It lasts until ${H(this.asked)}, and cancels your open orders.`)}
        <b>${e("It cannot be shortened or undone.")}</b>
      </p>
      ${this.button(e("Back"),async()=>this.asked=0)}
      ${this.button(this.isBusy?e("One moment\u2026"):e("Begin the break"),t,"main")}`},i([u()],L.prototype,"asked",2),L=i([y("break-panel")],L);export{V as AccountPage,L as BreakPanel,N as DevicePanel,W as StatementPanel};
