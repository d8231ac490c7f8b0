import{A as rt,C as Y,D as J,E as S,G as U,Ga as mt,Gb as bt,Hb as z,Ib as H,Jb as gt,L as at,M as K,P as A,Q as lt,Sa as G,U as dt,W as ct,Za as ut,a as o,ba as Q,cb as pt,d as N,e as q,eb as ft,f as m,fb as X,ib as V,jb as yt,k as ot,n as I,ob as $t,pa as g,pc as v,qc as Z,ra as ht,rc as k,s as nt,sc as vt,tc as wt,uc as x,vc as kt,wc as Tt,z as D}from"./chunk-3F7Z6WTU.js";import{a,b as u,c as $,d as B,e as h,g as d,h as t,u as L}from"./chunk-XUZFRRU7.js";var qt=5,Rt=24*366,Kt=64,T,F,tt,P,f=class extends I{constructor(){super(...arguments);$(this,T);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";$(this,P,async e=>{e.preventDefault();let i=h(this,T,tt).call(this);if(!(typeof i=="string"||this.waits)){this.waits=t("Confirm in your wallet"),this.trouble="";try{let s=k()?.find(c=>c.slot===this.ended?.slot)??vt(),n=()=>{this.waits=t("The network confirms, as for a deposit")},r=await Tt(G(),i,s,n);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:r}))}catch(s){await V().catch(()=>{});let r=k()?.some(c=>v(c)&&x(c)===i.name)?` ${t(d`${i.name} has its cash. Choose “New key” to finish, or “Stop” to get it back.`)}`:"";this.trouble=ut(s)+r}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?x(this.ended):"")}render(){let e=h(this,T,tt).call(this),i=(s,n,r)=>o`<div>
        <label for="agent-${s}"><b>${n}</b></label>
        <input
          type="text"
          id="agent-${s}"
          aria-describedby="agent-${s}-hint"
          inputmode=${s==="name"?"text":"decimal"}
          maxlength=${Kt}
          autocomplete="off"
          .value=${s==="budget"?u(this,T,F):this[s]}
          ?disabled=${!!this.waits}
          @input=${({target:c})=>this[s]=c.value}
        />
        <small id="agent-${s}-hint">${r}</small>
      </div>`;return o`<form class="panel money" aria-labelledby="agent-form" @submit=${u(this,P)}>
      <h2 id="agent-form">${this.ended?t(d`Start ${x(this.ended)} again`):t("New agent")}</h2>
      ${i("name",t("Name"),t("Such as \u201Cscout\u201D. Other traders don\u2019t see it."))}
      ${i("amount",t(d`Amount in ${J()}`),t("Moves from your cash to the agent. It cannot lose more."))}
      ${i("hours",t("Hours until it ends"),t("Then its orders are cancelled, and its cash returns."))}
      ${i("budget",t(d`Budget in ${J()} a day`),t("The most that it may buy for. Selling never counts."))}
      ${ft()}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:t(d`Sign and give it ${S(e.amount)}`))}
        </button>
        ${this.ended?o`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>${t("Cancel")}</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};T=new WeakSet,F=function(){let e=A(this.amount);return this.budget??(e?rt(qt*e):"")},tt=function(){let[e,i,s,n]=[this.name.trim(),A(this.amount),A(this.hours),A(u(this,T,F))];return G()?e?/^\d+$/.test(e)?t("Use a letter in the name"):k()?.some(r=>v(r)&&x(r)===e)?t("An agent has this name"):i?i>Number(g.balances?.cash??1/0)?t("Not enough cash"):!s||s>Rt?t(d`Enter up to ${Rt} hours`):!X(i)||n&&!X(n)?t("This amount is too small or too large."):n?{name:e,amount:i,hours:s,budget:n}:t("Enter a budget"):lt(this.amount):t("Enter a name"):t("Open the wallet first")},P=new WeakMap,a([q({attribute:!1})],f.prototype,"ended",2),a([m()],f.prototype,"name",2),a([m()],f.prototype,"amount",2),a([m()],f.prototype,"hours",2),a([m()],f.prototype,"budget",2),a([m()],f.prototype,"waits",2),a([m()],f.prototype,"trouble",2),f=a([N("agent-form")],f);var Et=["-P","-m","quorumbook.client.agent"],Vt={mcp:t("Most clients"),openclaw:"OpenClaw",shell:"Shell"},Ht={mcp:t("Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client."),openclaw:t("Run this in a terminal. The second command installs the skill."),shell:t("Run this in a terminal, for the example agents or your own program.")},xt=p=>/^[\w@%+=:,./-]+$/.test(p)?p:`'${p.replaceAll("'",`'"'"'`)}'`,C,_t,Nt,b=class extends I{constructor(){super(...arguments);$(this,C);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=h(this,C,_t).call(this),i=(n,r,c)=>o`<label class="option"
        ><input type="checkbox" .checked=${this[n]} @change=${()=>this[n]=!this[n]} /><span
          ><b>${r}</b><br /><small>${c}</small></span
        ></label
      >`,s=g.status?.test_wallet||g.status?.play?t("Not needed here: this exchange has play money."):t("This exchange has real money. Without this, the agent can only read.");return o`<section class="panel agent-setup" aria-labelledby="agent-setup">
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
          ${L(d`Version 3.14 or later, after ${o`<code>pip install './quorumbook-client[agent]'</code>`} in Quorumbook’s source folder. For a virtual environment, give the full path of its Python.`)}
        </small>
      </div>
      ${i("realMoney",t("Allow orders with real money"),s)}
      ${i("confirms",t("Ask me before each order"),t("If the client cannot ask, such as OpenClaw, every order fails."))}
      <div class="scroll">
        ${gt("client",t("Client"),Vt,this.client,n=>this.client=n)}
      </div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${Ht[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>h(this,C,Nt).call(this,e)}>
          ${this.copied===e?`\u2713 ${t("Copied")}`:t("Copy")}
        </button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>${t("I have saved it")}</button>
      </div>
    </section>`}};C=new WeakSet,_t=function(){let e=this.python.trim()||"python3",i=[...Et,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],s={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},n={quorumbook:{command:e,args:i,env:s}};return this.client==="mcp"?JSON.stringify({mcpServers:n},null,2):this.client==="shell"?Object.entries(s).map(([r,c])=>`export ${r}=${xt(c)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:n}}),"END",`openclaw skills install "$(${xt(e)} ${Et.join(" ")} --skill)" --force`].join(`
`)},Nt=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},a([q({attribute:!1})],b.prototype,"made",2),a([m()],b.prototype,"client",2),a([m()],b.prototype,"python",2),a([m()],b.prototype,"realMoney",2),a([m()],b.prototype,"confirms",2),a([m()],b.prototype,"copied",2),b=a([N("agent-setup")],b);var Pt={agent_spend_exceeded:t("That is above its budget."),agent_order_too_large:t("That is above its largest order."),agent_market_not_allowed:t("It may not trade in that market."),agent_may_only_tighten:t("It cannot raise its own limits."),agent_expired:t("It had ended."),approval_ended:t("It had ended."),insufficient_funds:t("It has not enough cash."),insufficient_shares:t("It does not have that many shares."),owner_required:t("An agent may only trade."),terms_not_accepted:t("You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them.")},Wt=/^(buy|sell) ([\d.]+)( worth of)? (yes|no) at ([\d.]+) in market (\d+)$/,jt=[[/^cancel/,t("Tried to cancel orders.")],[/^change order/,t("Tried to change an order.")],[/^change its limits/,t("Tried to change its limits.")],[/^quote/,t("Tried to place orders.")],[/^(split|merge|convert) /,t("Tried to split, merge or convert shares.")],[/^bet /,t("Tried to bet on a parlay.")]];function It({action:p}){let[,R,e="",i,s,n="",r]=Wt.exec(p)??[];if(!R)return jt.find(([E])=>E.test(p))?.[1]??t("Tried something other than trading.");let c=s==="yes"?t("YES"):t("NO"),y=i?`${c} (${S(e)})`:`${K(e)} ${c}`;return R==="buy"?t(d`Tried to buy ${y} at ${Q(n)} in market ${r}.`):t(d`Tried to sell ${y} at ${Q(n)} in market ${r}.`)}var St=({code:p,message:R})=>Pt[p]??ot(p,R);var Bt=3e3,_,O,M,l,st,it,Ct,Ot,Mt,Ut,At,W,w=class extends I{constructor(){super(...arguments);$(this,l);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";$(this,_,new Map);$(this,O);$(this,M)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(u(this,M))}willUpdate(){mt(t("Agents")),g.session?.account!==u(this,O)&&(B(this,O,g.session?.account),this.made=this.ended=void 0,u(this,_).clear(),h(this,l,st).call(this))}render(){return o`<h1>${t("Agents")}</h1>
      <p class="agents-intro">
        ${t("Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.")}
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${h(this,l,Ct).call(this)}`}};_=new WeakMap,O=new WeakMap,M=new WeakMap,l=new WeakSet,st=async function(){if(u(this,O)){try{await V();for(let e of k()??[])!v(e)&&u(this,_).has(e.slot)||u(this,_).set(e.slot,(await nt(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`${t("This list is not up to date.")} ${H(D(e))}`}this.requestUpdate(),h(this,l,it).call(this)}},it=function(){clearTimeout(u(this,M)),this.isConnected&&B(this,M,setTimeout(()=>{if(bt())return void h(this,l,st).call(this);k()?.some(v)&&(this.outdated||=t("Tap anywhere to bring this list up to date.")),h(this,l,it).call(this)},Bt))},Ct=function(){let[{session:e},i,{made:s}]=[g,k(),this],n=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?o`<p class="empty">
        <button class="main" @click=${n}>
          ${Y?t("Join to create an agent"):t("Connect a wallet to create an agent")}
        </button>
      </p>`:e&&!e.account?o`<p class="empty">
        ${L(d`${o`<a href="/portfolio">${Y?t("Get your play money"):t("Deposit cash")}</a>`} first. An agent gets a part of it.`)}
      </p>`:i?o`<div class="split agents">
      <div>
        ${s&&pt(s,o`<agent-setup .made=${s} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${i.length?"":o`<p class="panel empty">${t("You have no agents yet.")}</p>`}
        ${$t(i,r=>r.slot,r=>h(this,l,Ot).call(this,r))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:r})=>[this.made,this.ended]=[r,void 0]}
      ></agent-form>
    </div>`:ht(4)},Ot=function(e){let{slot:i,subaccount:s}=e,[n,r,c]=[x(e),at(s.result),v(e)],y=(E,j,Lt="")=>o`<div>
        <dt>${E}</dt>
        <dd class=${Lt}>${j}</dd>
      </div>`;return o`<article class="panel agent" aria-labelledby="agent-${i}">
      <div class="bar">
        <div>
          <h2 id="agent-${i}">${n}</h2>
          <small
            >${t(d`${c?t(d`Runs until ${ct(e.expires_at)}`):t("Ended")} · got ${S(s.deposited)}`)}</small
          >
        </div>
        <div class="actions">${h(this,l,Mt).call(this,e,n)}</div>
      </div>
      <dl class="totals">
        ${y(t("Result"),r.text,r.tone)}
        ${c?y(t("Cash"),U(s.cash)):y(t("Returned to you"),U(s.returned))}
        ${y(t("In shares"),U(s.positions_value))}
        ${c?y(t("Budget left"),U(e.remaining)):""}
      </dl>
      ${Number(s.shares_without_bid)?o`<p>${t(d`Nobody else bids for ${K(s.shares_without_bid)} of its shares now, so they count as nothing.`)}</p>`:""}
      ${h(this,l,Ut).call(this,e)} ${h(this,l,At).call(this,u(this,_).get(i))}
      ${this.trouble.slot===i?o`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},Mt=function(e,i){let{slot:s}=e,n=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},r=async()=>{let E=t(d`The key that ${i} has now will stop working.`);e.keys.length&&!await z({title:t("New key"),effect:E,action:t("Replace the key")})||(this.made=await kt(e,i))},c=async()=>{await yt(s),this.made?.slot===s&&(this.made=void 0)},y=async()=>{let E=Z(e)?t("Its card stays until its shares have paid out to you."):"",j=`${t("Its key is revoked, so it can no longer read anything.")} ${E}`;await z({title:t(d`Remove ${i}?`),effect:j,action:t("Remove the agent")})&&(await wt(e),this.ended?.slot===s&&(this.ended=void 0))};return v(e)?o`<button ?disabled=${this.busy===s} @click=${()=>h(this,l,W).call(this,s,r)}>
        ${t("New key")}
      </button>
      <button class="main" ?disabled=${this.busy===s} @click=${()=>h(this,l,W).call(this,s,c)}>
        ${t("Stop")}
      </button>`:o`<button @click=${n}>${t("Start again")}</button>
        ${e.keys.length?o`<button ?disabled=${this.busy===s} @click=${()=>h(this,l,W).call(this,s,y)}>${t("Remove")}</button>`:""}`},Ut=function(e){return e.state==="other_broker"?o`<p>
        ${t("It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.")}
      </p>`:v(e)?e.keys.length?"":o`<p>
            <b>${t("It has no key yet.")}</b> ${t("Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get its cash back.")}
          </p>`:Z(e)?o`<p>
          ${e.keys.length?"":o`<b>${t("It has no key any more.")}</b>`}
          ${t("Its shares pay out to you when their markets resolve. Start it again to have it sell them.")}
        </p>`:""},At=function(e){return e?e.length?o`<details>
      <summary>
        ${e.length===1?t("1 refused attempt"):t(d`${e.length} refused attempts`)}
      </summary>
      <ul>
        ${e.map(i=>o`<li>
              <small>${dt(i.at)}</small><br />${It(i)}
              ${o`<b>${H(St(i))}</b>`}
            </li>`)}
      </ul>
    </details>`:o`<small>${t("No refused attempts.")}</small>`:""},W=async function(e,i){this.busy=e,this.trouble={slot:0,text:""},await i().catch(s=>this.trouble={slot:e,text:`${H(D(s))} ${t("Try again.")}`}),this.busy=0},a([m()],w.prototype,"made",2),a([m()],w.prototype,"ended",2),a([m()],w.prototype,"busy",2),a([m()],w.prototype,"trouble",2),a([m()],w.prototype,"outdated",2),w=a([N("agents-page")],w);export{w as AgentsPage};
