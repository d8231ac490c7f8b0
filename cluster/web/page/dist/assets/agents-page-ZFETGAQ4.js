import{a as Vt,b as qt,c as Kt}from"./chunk-UYJC2IHR.js";import{a as It}from"./chunk-XZWFM3DE.js";import{$a as Tt,Ac as x,B as F,Bc as Pt,C as pt,Cc as Wt,Db as St,Dc as _,E as tt,Eb as Ot,Ec as Ht,F as et,Fc as jt,G as I,Gb as Ct,Ha as kt,Hb as J,I as E,Ib as Mt,Jb as At,N as ut,O as Y,Q as ft,R as W,S as yt,Ua as st,Ub as Lt,Vb as j,W as $t,Wb as Ut,Y as bt,a as r,d as R,da as H,e as O,eb as Rt,f as d,gb as Et,hb as xt,k as B,ka as gt,kb as ot,ma as vt,n as C,nb as M,ob as Nt,p as ht,qa as y,s as dt,sa as wt,tb as _t,x as Z,yc as g,zc as it}from"./chunk-V7LE6ZEI.js";import{a,b as f,c as $,d as z,e as c,g as l,h as t,u as mt}from"./chunk-QR4VDYGK.js";function ie(p,{outcome:b,shares:e}){let[o,s]=[Number(gt(p,b)),Number(p.tick)];if(!o)throw new Error(t("Nobody buys at the moment"));let i=Math.max(s,o-Math.floor(xt(p,1-o)/s+1e-6)*s);return{market:p.id,side:"sell",outcome:b,shares:e,price:ft(i),time_in_force:"ioc"}}var L,Dt,Bt,A=class extends It{constructor(){super(...arguments);$(this,L);this.news=""}render(){let e=this.agent.subaccount.holdings;return y.learn(e.map(({market:o})=>o)).catch(()=>{}),r`<ul class="bets">
        ${e.map(o=>c(this,L,Dt).call(this,o))}
      </ul>
      ${this.news&&r`<p role="status">${this.news}</p>`}${this.alert()}`}};L=new WeakSet,Dt=function(e){let o=y.markets.get(e.market),s=o&&y.fresh(o),i=s&&!vt(s)&&g(this.agent);return r`<li class="with-button">
      <p>
        ${Mt(s,e.outcome,e.shares)} ${At(s)}
        <small>${s&&St(s,e.outcome)} ${t("Worth now")} ${E(e.value)}</small>
      </p>
      ${i?this.button(t("Sell"),()=>c(this,L,Bt).call(this,s,e)):""}
    </li>`},Bt=async function(e,o){this.news="";let[s,{slot:i}]=[ie(e,o),this.agent],{code:n,message:h,filled:u,total:k}=await Z(i,"/v1/orders/preview",s);if(n!=="ok")throw new Error(B(n,h));if(!Number(u))throw new Error(t("Nobody buys at the moment"));let K={title:t(l`Sell ${Ot(e,o.outcome,u)}?`),effect:t(l`About ${E(k)} goes into the agent’s cash. The worst price is ${H(s.price)}.`),action:t("Sell the shares")};if(!await j(K))return;let D={...s,shares:u};try{let{title:P,text:oe}=Ct({order:D,market:e},await Z(i,"/v1/orders",D));this.news=`${P}. ${oe}`}catch(P){throw P instanceof ht&&P.status==="unknown"?new Error(t("The connection broke, and the sale may have gone through. Check the agent\u2019s shares.")):P}finally{await M().catch(()=>{})}},a([O({attribute:!1})],A.prototype,"agent",2),a([d()],A.prototype,"news",2),A=a([R("agent-bets")],A);var re=5,Yt=24*366,ne=64,N,rt,nt,Q,v=class extends C{constructor(){super(...arguments);$(this,N);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";$(this,Q,async e=>{e.preventDefault();let o=c(this,N,nt).call(this);if(!(typeof o=="string"||this.waits)){this.waits=t("Confirm in your wallet"),this.trouble="";try{let s=x()?.find(h=>h.slot===this.ended?.slot)??Pt(),i=()=>{this.waits=t("The network confirms, as for a deposit")},n=await jt(st(),o,s,i);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:n}))}catch(s){await M().catch(()=>{});let n=x()?.some(h=>g(h)&&_(h)===o.name)?` ${t(l`${o.name} has its cash. Choose “New key” to finish, or “Stop” to get it back.`)}`:"";this.trouble=Tt(s)+n}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?_(this.ended):"")}render(){let e=c(this,N,nt).call(this),o=(s,i,n)=>r`<div>
        <label for="agent-${s}"><b>${i}</b></label>
        <input
          type="text"
          id="agent-${s}"
          aria-describedby="agent-${s}-hint"
          inputmode=${s==="name"?"text":"decimal"}
          maxlength=${ne}
          autocomplete="off"
          .value=${s==="budget"?f(this,N,rt):this[s]}
          ?disabled=${!!this.waits}
          @input=${({target:h})=>this[s]=h.value}
        />
        <small id="agent-${s}-hint">${n}</small>
      </div>`;return r`<form class="panel money" aria-labelledby="agent-form" @submit=${f(this,Q)}>
      <h2 id="agent-form">${this.ended?t(l`Start ${_(this.ended)} again`):t("New agent")}</h2>
      ${o("name",t("Name"),t("Such as \u201Cscout\u201D. Other traders don\u2019t see it."))}
      ${o("amount",t(l`Amount in ${et()}`),t("Moves from your cash to the agent. It cannot lose more."))}
      ${o("hours",t("Hours until it ends"),t("Then its orders are cancelled, and its cash returns."))}
      ${o("budget",t(l`Budget in ${et()} a day`),t("The most that it may buy for. Selling never counts."))}
      ${Et()}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:t(l`Sign and give it ${I(e.amount)}`))}
        </button>
        ${this.ended?r`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>${t("Cancel")}</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};N=new WeakSet,rt=function(){let e=W(this.amount);return this.budget??(e?pt(re*e):"")},nt=function(){let[e,o,s,i]=[this.name.trim(),W(this.amount),W(this.hours),W(f(this,N,rt))];return st()?e?/^\d+$/.test(e)?t("Use a letter in the name"):x()?.some(n=>g(n)&&_(n)===e)?t("An agent has this name"):o?o>Number(y.balances?.cash??1/0)?t("Not enough cash"):!s||s>Yt?t(l`Enter up to ${Yt} hours`):!ot(o)||i&&!ot(i)?t("This amount is too small or too large."):i?{name:e,amount:o,hours:s,budget:i}:t("Enter a budget"):yt(this.amount):t("Enter a name"):t("Open the wallet first")},Q=new WeakMap,a([O({attribute:!1})],v.prototype,"ended",2),a([d()],v.prototype,"name",2),a([d()],v.prototype,"amount",2),a([d()],v.prototype,"hours",2),a([d()],v.prototype,"budget",2),a([d()],v.prototype,"waits",2),a([d()],v.prototype,"trouble",2),v=a([R("agent-form")],v);var Jt=["-P","-m","quorumbook.client.agent"],ae={mcp:t("Most clients"),openclaw:"OpenClaw",shell:"Shell"},le={mcp:t("Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client."),openclaw:t("Run this in a terminal. The second command installs the skill."),shell:t("Run this in a terminal, for the example agents or your own program.")},at=p=>/^[\w@%+=:,./-]+$/.test(p)?p:`'${p.replaceAll("'",`'"'"'`)}'`,U,Gt,Qt,w=class extends C{constructor(){super(...arguments);$(this,U);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=c(this,U,Gt).call(this),o=(i,n,h)=>r`<label class="option"
        ><input type="checkbox" .checked=${this[i]} @change=${()=>this[i]=!this[i]} /><span
          ><b>${n}</b><br /><small>${h}</small></span
        ></label
      >`,s=y.status?.test_wallet||y.status?.play?t("Not needed here: this exchange has play money."):t("This exchange has real money. Without this, the agent can only read.");return r`<section class="panel agent-setup" aria-labelledby="agent-setup">
      <div>
        <h2 id="agent-setup" tabindex="-1">${t(l`Connect ${this.made.name}`)}</h2>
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
          @input=${({target:i})=>this.python=i.value}
        />
        <small id="agent-python-hint">
          ${t(l`Version ${Vt} or later. For a virtual environment, give the full path of its Python. First install the client:`)}
        </small>
        <p class="command"><code>${qt(at(this.python.trim()||"python3"),"[agent]")}</code></p>
        ${Kt()}
      </div>
      ${o("realMoney",t("Allow orders with real money"),s)}
      ${o("confirms",t("Ask me before each order"),t("If the client cannot ask, such as OpenClaw, every order fails."))}
      <div class="scroll">
        ${Ut("client",t("Client"),ae,this.client,i=>this.client=i)}
      </div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${le[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>c(this,U,Qt).call(this,e)}>
          ${this.copied===e?`\u2713 ${t("Copied")}`:t("Copy")}
        </button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>${t("I have saved it")}</button>
      </div>
    </section>`}};U=new WeakSet,Gt=function(){let e=this.python.trim()||"python3",o=[...Jt,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],s={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},i={quorumbook:{command:e,args:o,env:s}};return this.client==="mcp"?JSON.stringify({mcpServers:i},null,2):this.client==="shell"?Object.entries(s).map(([n,h])=>`export ${n}=${at(h)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:i}}),"END",`openclaw skills install "$(${at(e)} ${Jt.join(" ")} --skill)" --force`].join(`
`)},Qt=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},a([O({attribute:!1})],w.prototype,"made",2),a([d()],w.prototype,"client",2),a([d()],w.prototype,"python",2),a([d()],w.prototype,"realMoney",2),a([d()],w.prototype,"confirms",2),a([d()],w.prototype,"copied",2),w=a([R("agent-setup")],w);var ce={agent_spend_exceeded:t("That is above its budget."),agent_order_too_large:t("That is above its largest order."),agent_market_not_allowed:t("It may not trade in that market."),agent_may_only_tighten:t("It cannot raise its own limits."),agent_expired:t("It had ended."),approval_ended:t("It had ended."),insufficient_funds:t("It has not enough cash."),insufficient_shares:t("It does not have that many shares."),owner_required:t("An agent may only trade."),terms_not_accepted:t("You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them.")},me=/^(buy|sell) ([\d.]+)( worth of)? (yes|no) at ([\d.]+) in market (\d+)$/,he=[[/^cancel/,t("Tried to cancel orders.")],[/^change order/,t("Tried to change an order.")],[/^change its limits/,t("Tried to change its limits.")],[/^quote/,t("Tried to place orders.")],[/^(split|merge|convert) /,t("Tried to split, merge or convert shares.")],[/^bet /,t("Tried to bet on a parlay.")]];function Xt({action:p}){let[,b,e="",o,s,i="",n]=me.exec(p)??[];if(!b)return he.find(([k])=>k.test(p))?.[1]??t("Tried something other than trading.");let h=s==="yes"?t("YES"):t("NO"),u=o?`${h} (${I(e)})`:`${Y(e)} ${h}`;return b==="buy"?t(l`Tried to buy ${u} at ${H(i)} in market ${n}.`):t(l`Tried to sell ${u} at ${H(i)} in market ${n}.`)}var zt=({code:p,message:b})=>ce[p]??B(p,b);var de=3e3,S,V,q,m,lt,ct,Zt,Ft,te,ee,se,X,T=class extends C{constructor(){super(...arguments);$(this,m);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";$(this,S,new Map);$(this,V);$(this,q)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(f(this,q))}willUpdate(){kt(t("Agents")),y.session?.account!==f(this,V)&&(z(this,V,y.session?.account),this.made=this.ended=void 0,f(this,S).clear(),c(this,m,lt).call(this))}render(){return r`<h1>${t("Agents")}</h1>
      <p class="agents-intro">
        ${t("Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.")}
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${c(this,m,Zt).call(this)}`}};S=new WeakMap,V=new WeakMap,q=new WeakMap,m=new WeakSet,lt=async function(){if(f(this,V)){try{await M();for(let e of x()??[])!g(e)&&f(this,S).has(e.slot)||f(this,S).set(e.slot,(await dt(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`${t("This list is not up to date.")} ${J(F(e))}`}this.requestUpdate(),c(this,m,ct).call(this)}},ct=function(){clearTimeout(f(this,q)),this.isConnected&&z(this,q,setTimeout(()=>{if(Lt())return void c(this,m,lt).call(this);x()?.some(g)&&(this.outdated||=t("Tap anywhere to bring this list up to date.")),c(this,m,ct).call(this)},de))},Zt=function(){let[{session:e},o,{made:s}]=[y,x(),this],i=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?r`<p class="empty">
        <button class="main" @click=${i}>
          ${tt?t("Join to create an agent"):t("Connect a wallet to create an agent")}
        </button>
      </p>`:e&&!e.account?r`<p class="empty">
        ${mt(l`${r`<a href="/portfolio">${tt?t("Get your play money"):t("Deposit cash")}</a>`} first. An agent gets a part of it.`)}
      </p>`:o?r`<div class="split agents">
      <div>
        ${s&&Rt(s,r`<agent-setup .made=${s} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${o.length?"":r`<p class="panel empty">${t("You have no agents yet.")}</p>`}
        ${_t(o,n=>n.slot,n=>c(this,m,Ft).call(this,n))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:n})=>[this.made,this.ended]=[n,void 0]}
      ></agent-form>
    </div>`:wt(4)},Ft=function(e){let{slot:o,subaccount:s}=e,[i,n,h]=[_(e),ut(s.result),g(e)],u=(k,K,D="")=>r`<div>
        <dt>${k}</dt>
        <dd class=${D}>${K}</dd>
      </div>`;return r`<article class="panel agent" aria-labelledby="agent-${o}">
      <div class="bar">
        <div>
          <h2 id="agent-${o}">${i}</h2>
          <small
            >${t(l`${h?t(l`Runs until ${bt(e.expires_at)}`):t("Ended")} · got ${I(s.deposited)}`)}</small
          >
        </div>
        <div class="actions">${c(this,m,te).call(this,e,i)}</div>
      </div>
      <dl class="totals">
        ${u(t("Result"),n.text,n.tone)}
        ${h?u(t("Cash"),E(s.cash)):u(t("Returned to you"),E(s.returned))}
        ${u(t("In shares"),E(s.positions_value))}
        ${h?u(t("Budget left"),E(e.remaining)):""}
      </dl>
      ${Number(s.shares_without_bid)?r`<p>${t(l`Nobody else bids for ${Y(s.shares_without_bid)} of its shares now, so they count as nothing.`)}</p>`:""}
      <agent-bets .agent=${e}></agent-bets>
      ${c(this,m,ee).call(this,e)} ${c(this,m,se).call(this,f(this,S).get(o))}
      ${this.trouble.slot===o?r`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},te=function(e,o){let{slot:s}=e,i=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},n=async()=>{let k=t(l`The key that ${o} has now will stop working.`);e.keys.length&&!await j({title:t("New key"),effect:k,action:t("Replace the key")})||(this.made=await Ht(e,o))},h=async()=>{await Nt(s),this.made?.slot===s&&(this.made=void 0)},u=async()=>{let k=it(e)?t("Its card stays until its shares have paid out to you."):"",K=`${t("Its key is revoked, so it can no longer read anything.")} ${k}`;await j({title:t(l`Remove ${o}?`),effect:K,action:t("Remove the agent")})&&(await Wt(e),this.ended?.slot===s&&(this.ended=void 0))};return g(e)?r`<button ?disabled=${this.busy===s} @click=${()=>c(this,m,X).call(this,s,n)}>
        ${t("New key")}
      </button>
      <button class="main" ?disabled=${this.busy===s} @click=${()=>c(this,m,X).call(this,s,h)}>
        ${t("Stop")}
      </button>`:r`<button @click=${i}>${t("Start again")}</button>
        ${e.keys.length?r`<button ?disabled=${this.busy===s} @click=${()=>c(this,m,X).call(this,s,u)}>${t("Remove")}</button>`:""}`},ee=function(e){return e.state==="other_broker"?r`<p>
        ${t("It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.")}
      </p>`:g(e)?e.keys.length?"":r`<p>
            <b>${t("It has no key yet.")}</b> ${t("Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get its cash back.")}
          </p>`:it(e)?r`<p>
          ${e.keys.length?"":r`<b>${t("It has no key any more.")}</b>`}
          ${t("Its shares pay out to you when their markets resolve. Start it again to have it sell them.")}
        </p>`:""},se=function(e){return e?e.length?r`<details>
      <summary>
        ${e.length===1?t("1 refused attempt"):t(l`${e.length} refused attempts`)}
      </summary>
      <ul>
        ${e.map(o=>r`<li>
              <small>${$t(o.at)}</small><br />${Xt(o)}
              ${r`<b>${J(zt(o))}</b>`}
            </li>`)}
      </ul>
    </details>`:r`<small>${t("No refused attempts.")}</small>`:""},X=async function(e,o){this.busy=e,this.trouble={slot:0,text:""},await o().catch(s=>this.trouble={slot:e,text:`${J(F(s))} ${t("Try again.")}`}),this.busy=0},a([d()],T.prototype,"made",2),a([d()],T.prototype,"ended",2),a([d()],T.prototype,"busy",2),a([d()],T.prototype,"trouble",2),a([d()],T.prototype,"outdated",2),T=a([R("agents-page")],T);export{T as AgentsPage};
