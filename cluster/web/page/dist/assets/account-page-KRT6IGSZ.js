import"./chunk-GY2N4JGV.js";import"./chunk-BOMT2XXO.js";import{j as U}from"./chunk-ZARX3ZOM.js";import{f as C}from"./chunk-RYJZFMHD.js";import{b as L}from"./chunk-S7JXZRDW.js";import"./chunk-MT765HFY.js";import{a as y}from"./chunk-HAYDKPGL.js";import"./chunk-55TKB7AE.js";import{A as j,q as _,s as N}from"./chunk-22JW2IEE.js";import{c as b}from"./chunk-TDMC75YQ.js";import{a as d,c as g}from"./chunk-YUGXYYUZ.js";import{b as Y}from"./chunk-BXUDQWXJ.js";import{J as x,N as E,O as I,R as O,T as S,a,b as u,c as v,e as $,i as t,n as k,na as T,y as R}from"./chunk-5PQNY5ZP.js";var M=864e5,F={1:"One day",7:"One week",30:"30 days",183:"Six months",365:"One year",1826:"Five years"},V=()=>E("/v1/play/links",{}),f=class extends R{render(){C("Your account");let{account:o,address:e}=b.session??{},l=()=>this.dispatchEvent(new Event("connect",{bubbles:!0})),s=S?t`<device-panel class="panel stack"></device-panel>`:t`${o&&b.status?.history?t`<statement-panel class="panel stack"></statement-panel>`:""}
          <break-panel class="panel stack"></break-panel>`;return t`<section class="stack narrow">
      <h1>Your account</h1>
      ${(S?o:e)?U(e,s):t`<button class="main" @click=${l}>Log in to see it</button>`}
    </section>`}};f=a([d("account-page")],f);var p=class extends y{render(){let o=async()=>{let e=await _();this.link=void 0,await j(e,(await V()).path.split("#")[1])};return t`<h2>Your devices</h2>
      <p>
        ${L()?"This browser has your key, and loses it when the site\u2019s data is cleared.":""} Open a link
        on another phone, computer or browser to use your account there too.
        <b>Whoever opens it gets into your account.</b>
      </p>
      ${this.link?t`<one-time-link .link=${this.link}></one-time-link>`:""}
      ${this.button(this.link?"Make a new link":"Add a device",async()=>this.link=await V(),this.link?"":"main")}
      ${L()&&N()?this.button("Add a passkey on this device",o):""} ${this.alert()}
      <small
        >If you lose a device, ask the founder for a recovery link. You have account
        ${b.session?.account}.</small
      >`}};a([g()],p.prototype,"link",2),p=a([d("device-panel")],p);async function G(){let n=["\uFEFF"],o=O(.5).includes(",");for(let s="";s!==null;){let c=s&&`&cursor=${encodeURIComponent(s)}`,m=await x(`/v1/statement?decimal_comma=${o}${c}`);n.push(m.data.map(W=>`${W}\r
`).join("")),s=m.next_cursor}let e=URL.createObjectURL(new Blob(n,{type:"text/csv"})),l=`statement-${new Date(k()).toISOString().slice(0,10)}.csv`;Object.assign(document.createElement("a"),{href:e,download:l}).click()}var w=class extends y{render(){return t`<h2>Statement</h2>
      <p>Every deposit, trade, fee, payout and withdrawal, also of your agents, as a CSV file for spreadsheets.</p>
      ${this.button(this.isBusy?"Preparing\u2026":"Download the statement",G)} ${this.alert()}`}};w=a([d("statement-panel")],w);var r,i,A,B,h=class extends y{constructor(){super(...arguments);v(this,i);this.asked=0;v(this,r,new Y(()=>x("/v1/break")))}firstUpdated(){u(this,r).start()}render(){return t`<h2>Take a break</h2>
      <p>
        During a break, you and your agents cannot buy or deposit. You can still sell and withdraw. It holds for this
        wallet, on this site and its web APIs.
      </p>
      ${u(this,r).show(({ends_at:e})=>this.asked?$(this,i,B).call(this):$(this,i,A).call(this,e),2)}
      ${this.alert()}`}};r=new WeakMap,i=new WeakSet,A=function(e){let l=Object.entries(F).filter(([c])=>k()+Number(c)*M>(e??0)),s=async()=>this.asked=Math.round(k())+Number(this.field("length").value)*M;return t`${e?t`<p role="status"><b>Your break ends on ${T(e)}.</b></p>`:""}
      <label for="length"><b>Length, from now</b></label>
      <select id="length">
        ${l.map(([c,m])=>t`<option value=${c}>${m}</option>`)}
      </select>
      ${this.button(e?"Extend the break":"Take a break",s)}`},B=function(){let e=async()=>{u(this,r).value=await I("/v1/break",{ends_at:this.asked}),this.asked=0,dispatchEvent(new Event("access-changed"))};return t`<p role="alert">
        It lasts until ${T(this.asked)}, and cancels your open orders. <b>It cannot be shortened or undone.</b>
      </p>
      ${this.button("Back",async()=>this.asked=0)}
      ${this.button(this.isBusy?"One moment\u2026":"Begin the break",e,"main")}`},a([g()],h.prototype,"asked",2),h=a([d("break-panel")],h);export{f as AccountPage,h as BreakPanel,p as DevicePanel,w as StatementPanel};
