import"./chunk-2DTCIFG2.js";import"./chunk-BRJI2KEC.js";import{a as f}from"./chunk-BMEN664P.js";import{A as L,Fa as U,Ma as V,O as R,Ya as A,a as s,ba as y,d,da as j,f as S,g as $,ib as E,m as O,r as T,u as Y,ua as C,v as _,wa as M,y as N}from"./chunk-FYVAVWCG.js";import{a as n,b as k,c as g,e as x,g as b,h as e,t as I}from"./chunk-L5WODPR3.js";var B=864e5,K={1:e("One day"),7:e("One week"),30:e("30 days"),183:e("Six months"),365:e("One year"),1826:e("Five years")},W=()=>Y("/v1/play/links",{}),w=class extends O{render(){A(e("Your account"));let{account:a,address:t}=y.session??{},c=()=>this.dispatchEvent(new Event("connect",{bubbles:!0})),o=L?s`<device-panel class="panel stack"></device-panel>`:s`${a&&y.status?.history?s`<statement-panel class="panel stack"></statement-panel>`:""}
          <break-panel class="panel stack"></break-panel>`;return s`<section class="stack narrow">
      <h1>${e("Your account")}</h1>
      ${(L?a:t)?V(t,o):s`<button class="main" @click=${c}>${e("Log in to see it")}</button>`}
    </section>`}};w=n([d("account-page")],w);var m=class extends f{render(){let a=async()=>{let t=await C();this.link=void 0,await U(t,(await W()).path.split("#")[1])};return s`<h2>${e("Your devices")}</h2>
      <p>
        ${E()?e("This browser has your key, and loses it when the site\u2019s data is cleared."):""}
        ${e("Open a link on another phone, computer or browser to use your account there too.")}
        <b>${e("Whoever opens it gets into your account.")}</b>
      </p>
      ${this.link?s`<one-time-link .link=${this.link}></one-time-link>`:""}
      ${this.button(this.link?e("Make a new link"):e("Add a device"),async()=>this.link=await W(),this.link?"":"main")}
      ${E()&&M()?this.button(e("Add a passkey on this device"),a):""}
      ${this.alert()}
      <small
        >${I(b`If you lose a device, ask the founder for a recovery link. You have account ${y.session?.account}.`)}</small
      >`}};n([S()],m.prototype,"link",2),m=n([d("device-panel")],m);async function q(){let r=["\uFEFF"],a=N(.5).includes(",");for(let o="";o!==null;){let p=o&&`&cursor=${encodeURIComponent(o)}`,u=await T(`/v1/statement?decimal_comma=${a}${p}`);r.push(u.data.map(H=>`${H}\r
`).join("")),o=u.next_cursor}let t=URL.createObjectURL(new Blob(r,{type:"text/csv"})),c=`statement-${new Date($()).toISOString().slice(0,10)}.csv`;Object.assign(document.createElement("a"),{href:t,download:c}).click()}var v=class extends f{render(){return s`<h2>${e("Statement")}</h2>
      <p>
        ${e("Every deposit, trade, fee, payout and withdrawal, also of your agents, as a CSV file for spreadsheets.")}
      </p>
      ${this.button(this.isBusy?e("Preparing\u2026"):e("Download the statement"),q)} ${this.alert()}`}};v=n([d("statement-panel")],v);var i,l,F,G,h=class extends f{constructor(){super(...arguments);g(this,l);this.asked=0;g(this,i,new j(()=>T("/v1/break")))}firstUpdated(){k(this,i).start()}render(){return s`<h2>${e("Take a break")}</h2>
      <p>
        ${e("During a break, you and your agents cannot buy or deposit. You can still sell and withdraw. It holds for this wallet, on this site and its web APIs.")}
      </p>
      ${k(this,i).show(({ends_at:t})=>this.asked?x(this,l,G).call(this):x(this,l,F).call(this,t),2)}
      ${this.alert()}`}};i=new WeakMap,l=new WeakSet,F=function(t){let c=Object.entries(K).filter(([p])=>$()+Number(p)*B>(t??0)),o=async()=>this.asked=Math.round($())+Number(this.field("length").value)*B;return s`${t?s`<p role="status"><b>${e(b`Your break ends on ${R(t)}.`)}</b></p>`:""}
      <label for="length"><b>${e("Length, from now")}</b></label>
      <select id="length">
        ${c.map(([p,u])=>s`<option value=${p}>${u}</option>`)}
      </select>
      ${this.button(t?e("Extend the break"):e("Take a break"),o)}`},G=function(){let t=async()=>{k(this,i).value=await _("/v1/break",{ends_at:this.asked}),this.asked=0,dispatchEvent(new Event("access-changed"))};return s`<p role="alert">
        ${e(b`It lasts until ${R(this.asked)}, and cancels your open orders.`)}
        <b>${e("It cannot be shortened or undone.")}</b>
      </p>
      ${this.button(e("Back"),async()=>this.asked=0)}
      ${this.button(this.isBusy?e("One moment\u2026"):e("Begin the break"),t,"main")}`},n([S()],h.prototype,"asked",2),h=n([d("break-panel")],h);export{w as AccountPage,h as BreakPanel,m as DevicePanel,v as StatementPanel};
