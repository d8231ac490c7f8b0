import{$ as J,A as nt,C as D,D as Y,E as b,Ea as ht,Fb as $t,Gb as X,Hb as V,Ib as bt,J as rt,K as q,N as U,O as at,Qa as Q,S as lt,U as dt,Xa as mt,a as o,ab as ut,cb as pt,d as I,e as L,eb as G,f as m,hb as K,ib as ft,k as it,n as S,na as v,nb as yt,oc as w,pa as ct,pc as z,qc as T,rc as gt,s as ot,sc as vt,tc as _,uc as wt,vc as kt,z as B}from"./chunk-SWLZOS3K.js";import{a,b as u,c as $,d as j,e as h,g as d,h as t,t as A}from"./chunk-6B5VW6FX.js";var Lt=5,Tt=24*366,qt=64,R,Z,F,H,f=class extends S{constructor(){super(...arguments);$(this,R);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";$(this,H,async e=>{e.preventDefault();let i=h(this,R,F).call(this);if(!(typeof i=="string"||this.waits)){this.waits=t("Confirm in your wallet"),this.trouble="";try{let s=T()?.find(c=>c.slot===this.ended?.slot)??gt(),n=()=>{this.waits=t("The network confirms, as for a deposit")},r=await kt(Q(),i,s,n);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:r}))}catch(s){await K().catch(()=>{});let r=T()?.some(c=>w(c)&&_(c)===i.name)?` ${t(d`${i.name} has its cash. Choose “New key” to finish, or “Stop” to get it back.`)}`:"";this.trouble=mt(s)+r}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?_(this.ended):"")}render(){let e=h(this,R,F).call(this),i=(s,n,r)=>o`<div>
        <label for="agent-${s}"><b>${n}</b></label>
        <input
          type="text"
          id="agent-${s}"
          aria-describedby="agent-${s}-hint"
          inputmode=${s==="name"?"text":"decimal"}
          maxlength=${qt}
          autocomplete="off"
          .value=${s==="budget"?u(this,R,Z):this[s]}
          ?disabled=${!!this.waits}
          @input=${({target:c})=>this[s]=c.value}
        />
        <small id="agent-${s}-hint">${r}</small>
      </div>`;return o`<form class="panel money" aria-labelledby="agent-form" @submit=${u(this,H)}>
      <h2 id="agent-form">${this.ended?t(d`Start ${_(this.ended)} again`):t("New agent")}</h2>
      ${i("name",t("Name"),t("Such as \u201Cscout\u201D. Other traders don\u2019t see it."))}
      ${i("amount",t(d`Amount in ${Y()}`),t("Moves from your cash to the agent. It cannot lose more."))}
      ${i("hours",t("Hours until it ends"),t("Then its orders are cancelled, and its cash returns."))}
      ${i("budget",t(d`Budget in ${Y()} a day`),t("The most that it may buy for. Selling never counts."))}
      ${pt()}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:t(d`Sign and give it ${b(e.amount)}`))}
        </button>
        ${this.ended?o`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>${t("Cancel")}</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};R=new WeakSet,Z=function(){let e=U(this.amount);return this.budget??(e?nt(Lt*e):"")},F=function(){let[e,i,s,n]=[this.name.trim(),U(this.amount),U(this.hours),U(u(this,R,Z))];return Q()?e?/^\d+$/.test(e)?t("Use a letter in the name"):T()?.some(r=>w(r)&&_(r)===e)?t("An agent has this name"):i?i>Number(v.balances?.cash??1/0)?t("Not enough cash"):!s||s>Tt?t(d`Enter up to ${Tt} hours`):!G(i)||n&&!G(n)?t("This amount is too small or too large."):n?{name:e,amount:i,hours:s,budget:n}:t("Enter a budget"):at(this.amount):t("Enter a name"):t("Open the wallet first")},H=new WeakMap,a([L({attribute:!1})],f.prototype,"ended",2),a([m()],f.prototype,"name",2),a([m()],f.prototype,"amount",2),a([m()],f.prototype,"hours",2),a([m()],f.prototype,"budget",2),a([m()],f.prototype,"waits",2),a([m()],f.prototype,"trouble",2),f=a([I("agent-form")],f);var Rt=["-P","-m","quorumbook.client.agent"],Kt={mcp:t("Most clients"),openclaw:"OpenClaw",shell:"Shell"},Vt={mcp:t("Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client."),openclaw:t("Run this in a terminal. The second command installs the skill."),shell:t("Run this in a terminal, for the example agents or your own program.")},Et=p=>/^[\w@%+=:,./-]+$/.test(p)?p:`'${p.replaceAll("'",`'"'"'`)}'`,C,xt,_t,g=class extends S{constructor(){super(...arguments);$(this,C);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=h(this,C,xt).call(this),i=(n,r,c)=>o`<label class="option"
        ><input type="checkbox" .checked=${this[n]} @change=${()=>this[n]=!this[n]} /><span
          ><b>${r}</b><br /><small>${c}</small></span
        ></label
      >`,s=v.status?.test_wallet||v.status?.play?t("Not needed here: this exchange has play money."):t("This exchange has real money. Without this, the agent can only read.");return o`<section class="panel agent-setup" aria-labelledby="agent-setup">
      <div>
        <h2 id="agent-setup" tabindex="-1">${t(d`Connect ${this.made.name}`)}</h2>
        <p>${t("Its key is shown only this once. Whoever has it can trade with the agent\u2019s cash.")}</p>
      </div>
      <div>
        <label for="agent-python"><b>${t("Python on the agent\u2019s computer")}</b></label>
        <input
          type="text"
          id="agent-python"
          aria-describedby="agent-python-hint"
          autocomplete="off"
          spellcheck="false"
          .value=${this.python}
          @input=${({target:n})=>this.python=n.value}
        />
        <small id="agent-python-hint">
          ${A(d`Version 3.14 or later, after ${o`<code>pip install './quorumbook-client[agent]'</code>`} in Quorumbook’s source folder. For a virtual environment, give the full path of its Python.`)}
        </small>
      </div>
      ${i("realMoney",t("Allow orders with real money"),s)}
      ${i("confirms",t("Ask me before each order"),t("If the client cannot ask, such as OpenClaw, every order fails."))}
      <div class="scroll">
        ${bt("client",t("Client"),Kt,this.client,n=>this.client=n)}
      </div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${Vt[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>h(this,C,_t).call(this,e)}>
          ${this.copied===e?`\u2713 ${t("Copied")}`:t("Copy")}
        </button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>${t("I have saved it")}</button>
      </div>
    </section>`}};C=new WeakSet,xt=function(){let e=this.python.trim()||"python3",i=[...Rt,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],s={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},n={quorumbook:{command:e,args:i,env:s}};return this.client==="mcp"?JSON.stringify({mcpServers:n},null,2):this.client==="shell"?Object.entries(s).map(([r,c])=>`export ${r}=${Et(c)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:n}}),"END",`openclaw skills install "$(${Et(e)} ${Rt.join(" ")} --skill)" --force`].join(`
`)},_t=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},a([L({attribute:!1})],g.prototype,"made",2),a([m()],g.prototype,"client",2),a([m()],g.prototype,"python",2),a([m()],g.prototype,"realMoney",2),a([m()],g.prototype,"confirms",2),a([m()],g.prototype,"copied",2),g=a([I("agent-setup")],g);var Ht={agent_spend_exceeded:t("That is above its budget."),agent_order_too_large:t("That is above its largest order."),agent_market_not_allowed:t("It may not trade in that market."),agent_may_only_tighten:t("It cannot raise its own limits."),agent_expired:t("It had ended."),approval_ended:t("It had ended."),insufficient_funds:t("It has not enough cash."),insufficient_shares:t("It does not have that many shares."),owner_required:t("An agent may only trade."),terms_not_accepted:t("You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them.")},Pt=/^(buy|sell) ([\d.]+)( worth of)? (yes|no) at ([\d.]+) in market (\d+)$/,Wt=[[/^cancel/,t("Tried to cancel orders.")],[/^change order/,t("Tried to change an order.")],[/^change its limits/,t("Tried to change its limits.")],[/^quote/,t("Tried to place orders.")],[/^(split|merge|convert) /,t("Tried to split, merge or convert shares.")],[/^bet /,t("Tried to bet on a parlay.")]];function Nt({action:p}){let[,E,e="",i,s,n="",r]=Pt.exec(p)??[];if(!E)return Wt.find(([x])=>x.test(p))?.[1]??t("Tried something other than trading.");let c=s==="yes"?t("YES"):t("NO"),y=i?`${c} (${b(e)})`:`${q(e)} ${c}`;return E==="buy"?t(d`Tried to buy ${y} at ${J(n)} in market ${r}.`):t(d`Tried to sell ${y} at ${J(n)} in market ${r}.`)}var It=({code:p,message:E})=>Ht[p]??it(p,E);var jt=3e3,N,O,M,l,et,st,St,Ct,Ot,Mt,Ut,P,k=class extends S{constructor(){super(...arguments);$(this,l);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";$(this,N,new Map);$(this,O);$(this,M)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(u(this,M))}willUpdate(){ht(t("Agents")),v.session?.account!==u(this,O)&&(j(this,O,v.session?.account),this.made=this.ended=void 0,u(this,N).clear(),h(this,l,et).call(this))}render(){return o`<h1>${t("Agents")}</h1>
      <p class="agents-intro">
        ${t("Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.")}
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${h(this,l,St).call(this)}`}};N=new WeakMap,O=new WeakMap,M=new WeakMap,l=new WeakSet,et=async function(){if(u(this,O)){try{await K();for(let e of T()??[])!w(e)&&u(this,N).has(e.slot)||u(this,N).set(e.slot,(await ot(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`${t("This list is not up to date.")} ${V(B(e))}`}this.requestUpdate(),h(this,l,st).call(this)}},st=function(){clearTimeout(u(this,M)),this.isConnected&&j(this,M,setTimeout(()=>{if($t())return void h(this,l,et).call(this);T()?.some(w)&&(this.outdated||=t("Tap anywhere to bring this list up to date.")),h(this,l,st).call(this)},jt))},St=function(){let[{session:e},i,{made:s}]=[v,T(),this],n=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?o`<p class="empty">
        <button class="main" @click=${n}>
          ${D?t("Join to create an agent"):t("Connect a wallet to create an agent")}
        </button>
      </p>`:e&&!e.account?o`<p class="empty">
        ${A(d`${o`<a href="/portfolio">${D?t("Get your play money"):t("Deposit cash")}</a>`} first. An agent gets a part of it.`)}
      </p>`:i?o`<div class="split agents">
      <div>
        ${s&&ut(s,o`<agent-setup .made=${s} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${i.length?"":o`<p class="panel empty">${t("You have no agents yet.")}</p>`}
        ${yt(i,r=>r.slot,r=>h(this,l,Ct).call(this,r))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:r})=>[this.made,this.ended]=[r,void 0]}
      ></agent-form>
    </div>`:ct(4)},Ct=function(e){let{slot:i,subaccount:s}=e,[n,r,c]=[_(e),rt(s.result),w(e)],y=(x,W,At="")=>o`<div>
        <dt>${x}</dt>
        <dd class=${At}>${W}</dd>
      </div>`;return o`<article class="panel agent" aria-labelledby="agent-${i}">
      <div class="bar">
        <div>
          <h2 id="agent-${i}">${n}</h2>
          <small
            >${t(d`${c?t(d`Runs until ${dt(e.expires_at)}`):t("Ended")} · got ${b(s.deposited)}`)}</small
          >
        </div>
        <div class="actions">${h(this,l,Ot).call(this,e,n)}</div>
      </div>
      <dl class="totals">
        ${y(t("Result"),r.text,r.tone)}
        ${c?y(t("Cash"),b(s.cash)):y(t("Returned to you"),b(s.returned))}
        ${y(t("In shares"),b(s.positions_value))}
        ${c?y(t("Budget left"),b(e.remaining)):""}
      </dl>
      ${Number(s.shares_without_bid)?o`<p>${t(d`Nobody else bids for ${q(s.shares_without_bid)} of its shares now, so they count as nothing.`)}</p>`:""}
      ${h(this,l,Mt).call(this,e)} ${h(this,l,Ut).call(this,u(this,N).get(i))}
      ${this.trouble.slot===i?o`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},Ot=function(e,i){let{slot:s}=e,n=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},r=async()=>{let x=t(d`The key that ${i} has now will stop working.`);e.keys.length&&!await X({title:t("New key"),effect:x,action:t("Replace the key")})||(this.made=await wt(e,i))},c=async()=>{await ft(s),this.made?.slot===s&&(this.made=void 0)},y=async()=>{let x=z(e)?t("Its card stays until its shares have paid out to you."):"",W=`${t("Its key is revoked, so it can no longer read anything.")} ${x}`;await X({title:t(d`Remove ${i}?`),effect:W,action:t("Remove the agent")})&&(await vt(e),this.ended?.slot===s&&(this.ended=void 0))};return w(e)?o`<button ?disabled=${this.busy===s} @click=${()=>h(this,l,P).call(this,s,r)}>
        ${t("New key")}
      </button>
      <button class="main" ?disabled=${this.busy===s} @click=${()=>h(this,l,P).call(this,s,c)}>
        ${t("Stop")}
      </button>`:o`<button @click=${n}>${t("Start again")}</button>
        ${e.keys.length?o`<button ?disabled=${this.busy===s} @click=${()=>h(this,l,P).call(this,s,y)}>${t("Remove")}</button>`:""}`},Mt=function(e){return e.state==="other_broker"?o`<p>
        ${t("It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.")}
      </p>`:w(e)?e.keys.length?"":o`<p>
            <b>${t("It has no key yet.")}</b> ${t("Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get its cash back.")}
          </p>`:z(e)?o`<p>
          ${e.keys.length?"":o`<b>${t("It has no key any more.")}</b>`}
          ${t("Its shares pay out to you when their markets resolve. Start it again to have it sell them.")}
        </p>`:""},Ut=function(e){return e?e.length?o`<details>
      <summary>
        ${e.length===1?t("1 refused attempt"):t(d`${e.length} refused attempts`)}
      </summary>
      <ul>
        ${e.map(i=>o`<li>
              <small>${lt(i.at)}</small><br />${Nt(i)}
              ${o`<b>${V(It(i))}</b>`}
            </li>`)}
      </ul>
    </details>`:o`<small>${t("No refused attempts.")}</small>`:""},P=async function(e,i){this.busy=e,this.trouble={slot:0,text:""},await i().catch(s=>this.trouble={slot:e,text:`${V(B(s))} ${t("Try again.")}`}),this.busy=0},a([m()],k.prototype,"made",2),a([m()],k.prototype,"ended",2),a([m()],k.prototype,"busy",2),a([m()],k.prototype,"trouble",2),a([m()],k.prototype,"outdated",2),k=a([I("agents-page")],k);export{k as AgentsPage};
