import"./chunk-CKO7I4XS.js";import{a as I}from"./chunk-RJSRNDHF.js";import"./chunk-CV3AKEPJ.js";import{$a as q,Aa as H,B as N,Bb as D,Ca as W,La as G,Mb as M,Ob as J,Ra as K,T as C,_ as F,a as s,d,f as m,g as T,la as h,n as R,na as E,s as $,v as V,w as L,y as A,yb as z,z as B}from"./chunk-RMJZZPJO.js";import{a as o,b as a,c as p,d as U,e as y,g as S,h as e,t as j}from"./chunk-TFBKVSUY.js";var Q="/v1/privacy",v,l,O,X,u=class extends R{constructor(){super(...arguments);p(this,O);this.trouble="";p(this,v);p(this,l,new E(()=>$(Q)))}willUpdate(){let t=h.session?.account;t!==a(this,v)&&(U(this,v,t),a(this,l).value=void 0,t&&a(this,l).start())}render(){let t=a(this,l).value;if(!t)return"";let r=this.asked??t.public_positions;return s`${q()}<label class="option"
        ><input
          type="checkbox"
          .checked=${J(r)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>y(this,O,X).call(this,!r)}
        /><span
          ><b>${e("Make my positions public")}</b><br /><small
            >${e("This site then shows your shares, their cost and their profit to anybody who knows your wallet\u2019s address. Bots written for Polymarket need this.")}</small
          ></span
        ></label
      >
      ${this.trouble&&s`<p class="down" role="alert">${this.trouble}</p>`}`}};v=new WeakMap,l=new WeakMap,O=new WeakSet,X=async function(t){this.trouble="",this.asked=t;try{a(this,l).value=await L(Q,{public_positions:t})}catch(r){this.trouble=D(A(r)),await a(this,l).start()}this.asked=void 0},o([m()],u.prototype,"trouble",2),o([m()],u.prototype,"asked",2),u=o([d("public-positions")],u);var Z=864e5,ae={1:e("One day"),7:e("One week"),30:e("30 days"),183:e("Six months"),365:e("One year"),1826:e("Five years")},P=()=>V("/v1/play/links",{}),_=class extends R{render(){z(e("Your account"));let{account:n,address:t}=h.session??{},r=()=>this.dispatchEvent(new Event("connect",{bubbles:!0})),i=N?s`<device-panel class="panel stack"></device-panel>`:s`${n&&h.status?.history?s`<statement-panel class="panel stack"></statement-panel>`:""}
          <break-panel class="panel stack"></break-panel>
          ${n?s`<public-positions class="panel stack"></public-positions>`:""}`;return s`<section class="stack narrow">
      <h1>${e("Your account")}</h1>
      <p class="panel bar odds"><b>${e("Format of odds")}</b>${F()}</p>
      ${(N?n:t)?K(t,i):s`<button class="main" @click=${r}>${e("Log in to see it")}</button>`}
    </section>`}};_=o([d("account-page")],_);var w=class extends I{render(){let n=async()=>{let t=await H();this.link=void 0,await G(t,(await P()).path.split("#")[1])};return s`<h2>${e("Your devices")}</h2>
      <p>
        ${M()?e("This browser has your key, and loses it when the site\u2019s data is cleared."):""}
        ${e("Open a link on another phone, computer or browser to use your account there too.")}
        <b>${e("Whoever opens it gets into your account.")}</b>
      </p>
      ${this.link?s`<one-time-link .link=${this.link}></one-time-link>`:""}
      ${this.button(this.link?e("Make a new link"):e("Add a device"),async()=>this.link=await P(),this.link?"":"main")}
      ${M()&&W()?this.button(e("Add a passkey on this device"),n):""}
      ${this.alert()}
      <small
        >${j(S`If you lose a device, ask the founder for a recovery link. You have account ${h.session?.account}.`)}</small
      >`}};o([m()],w.prototype,"link",2),w=o([d("device-panel")],w);async function re(){let c=["\uFEFF"],n=B(.5).includes(",");for(let i="";i!==null;){let f=i&&`&cursor=${encodeURIComponent(i)}`,x=await $(`/v1/statement?decimal_comma=${n}${f}`);c.push(x.data.map(se=>`${se}\r
`).join("")),i=x.next_cursor}let t=URL.createObjectURL(new Blob(c,{type:"text/csv"})),r=`statement-${new Date(T()).toISOString().slice(0,10)}.csv`;Object.assign(document.createElement("a"),{href:t,download:r}).click()}var Y=class extends I{render(){return s`<h2>${e("Statement")}</h2>
      <p>
        ${e("Every deposit, trade, fee, payout and withdrawal, also of your agents, as a CSV file for spreadsheets.")}
      </p>
      ${this.button(this.isBusy?e("Preparing\u2026"):e("Download the statement"),re)} ${this.alert()}`}};Y=o([d("statement-panel")],Y);var b,k,ee,te,g=class extends I{constructor(){super(...arguments);p(this,k);this.asked=0;p(this,b,new E(()=>$("/v1/break")))}firstUpdated(){a(this,b).start()}render(){return s`<h2>${e("Take a break")}</h2>
      <p>
        ${e("During a break, you and your agents cannot buy or deposit. You can still sell and withdraw. It holds for this wallet, on this site and its web APIs.")}
      </p>
      ${a(this,b).show(({ends_at:t})=>this.asked?y(this,k,te).call(this):y(this,k,ee).call(this,t),2)}
      ${this.alert()}`}};b=new WeakMap,k=new WeakSet,ee=function(t){let r=Object.entries(ae).filter(([f])=>T()+Number(f)*Z>(t??0)),i=async()=>this.asked=Math.round(T())+Number(this.field("length").value)*Z;return s`${t?s`<p role="status"><b>${e(S`Your break ends on ${C(t)}.`)}</b></p>`:""}
      <label for="length"><b>${e("Length, from now")}</b></label>
      <select id="length">
        ${r.map(([f,x])=>s`<option value=${f}>${x}</option>`)}
      </select>
      ${this.button(t?e("Extend the break"):e("Take a break"),i)}`},te=function(){let t=async()=>{a(this,b).value=await L("/v1/break",{ends_at:this.asked}),this.asked=0,dispatchEvent(new Event("access-changed"))};return s`<p role="alert">
        ${e(S`It lasts until ${C(this.asked)}, and cancels your open orders.`)}
        <b>${e("It cannot be shortened or undone.")}</b>
      </p>
      ${this.button(e("Back"),async()=>this.asked=0)}
      ${this.button(this.isBusy?e("One moment\u2026"):e("Begin the break"),t,"main")}`},o([m()],g.prototype,"asked",2),g=o([d("break-panel")],g);export{_ as AccountPage,g as BreakPanel,w as DevicePanel,Y as StatementPanel};
