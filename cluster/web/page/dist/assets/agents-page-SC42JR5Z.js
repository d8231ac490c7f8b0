import{Ab as dt,B as j,Bb as K,C as B,Cb as ht,D as g,Fa as H,I as z,J as Z,M,Ma as st,R as F,Ra as it,T as tt,Ta as ot,Va as nt,Xa as L,Ya as at,a as o,bb as rt,d as _,e as U,f as d,hc as b,ic as w,jc as T,kc as ct,la as $,lc as ut,ma as et,n as x,s as G,y as A,yb as lt,z as X}from"./chunk-RMJZZPJO.js";import{a as r,b as p,c as f,d as q,e as h,g as c,h as t,t as O}from"./chunk-TFBKVSUY.js";var xt=5,pt=24*366,Nt=64,k,P,D,V,m=class extends x{constructor(){super(...arguments);f(this,k);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";f(this,V,async e=>{e.preventDefault();let i=h(this,k,D).call(this);if(!(typeof i=="string"||this.waits)){this.waits=t("Confirm in your wallet"),this.trouble="";try{let s=w()?.find(u=>u.slot===this.ended?.slot),n=()=>{this.waits=t("The network confirms, as for a deposit")},a=await ut(H(),i,s,n);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:a}))}catch(s){await L().catch(()=>{});let a=w()?.some(u=>b(u)&&T(u)===i.name)?` ${t(c`${i.name} has its cash. Choose “New key” to finish, or “Stop” to get it back.`)}`:"";this.trouble=st(s)+a}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?T(this.ended):"")}render(){let e=h(this,k,D).call(this),i=(s,n,a)=>o`<div>
        <label for="agent-${s}"><b>${n}</b></label>
        <input
          type="text"
          id="agent-${s}"
          aria-describedby="agent-${s}-hint"
          inputmode=${s==="name"?"text":"decimal"}
          maxlength=${Nt}
          autocomplete="off"
          .value=${s==="budget"?p(this,k,P):this[s]}
          ?disabled=${!!this.waits}
          @input=${({target:u})=>this[s]=u.value}
        />
        <small id="agent-${s}-hint">${a}</small>
      </div>`;return o`<form class="panel money" aria-labelledby="agent-form" @submit=${p(this,V)}>
      <h2 id="agent-form">${this.ended?t(c`Start ${T(this.ended)} again`):t("New agent")}</h2>
      ${i("name",t("Name"),t("Such as \u201Cscout\u201D. Other traders don\u2019t see it."))}
      ${i("amount",t(c`Amount in ${B()}`),t("Moves from your cash to the agent. It cannot lose more."))}
      ${i("hours",t("Hours until it ends"),t("Then its orders are cancelled, and its cash returns."))}
      ${i("budget",t(c`Budget in ${B()} a day`),t("The most that it may buy for. Selling never counts."))}
      ${ot()}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:t(c`Sign and give it ${g(e.amount)}`))}
        </button>
        ${this.ended?o`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>${t("Cancel")}</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};k=new WeakSet,P=function(){let e=M(this.amount);return this.budget??(e?X(xt*e):"")},D=function(){let[e,i,s,n]=[this.name.trim(),M(this.amount),M(this.hours),M(p(this,k,P))];return H()?e?/^\d+$/.test(e)?t("Use a letter in the name"):w()?.some(a=>b(a)&&T(a)===e)?t("An agent has this name"):i?i>Number($.balances?.cash??1/0)?t("Not enough cash"):!s||s>pt?t(c`Enter up to ${pt} hours`):n?{name:e,amount:i,hours:s,budget:n}:t("Enter a budget"):t("Enter an amount"):t("Enter a name"):t("Open the wallet first")},V=new WeakMap,r([U({attribute:!1})],m.prototype,"ended",2),r([d()],m.prototype,"name",2),r([d()],m.prototype,"amount",2),r([d()],m.prototype,"hours",2),r([d()],m.prototype,"budget",2),r([d()],m.prototype,"waits",2),r([d()],m.prototype,"trouble",2),m=r([_("agent-form")],m);var ft=["-P","-m","quorumbook.client.agent"],Ct={mcp:t("Most clients"),openclaw:"OpenClaw",shell:"Shell"},It={mcp:t("Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client."),openclaw:t("Run this in a terminal. The second command installs the skill."),shell:t("Run this in a terminal, for the example agents or your own program.")},yt=R=>/^[\w@%+=:,./-]+$/.test(R)?R:`'${R.replaceAll("'",`'"'"'`)}'`,N,$t,bt,y=class extends x{constructor(){super(...arguments);f(this,N);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=h(this,N,$t).call(this),i=(n,a,u)=>o`<label class="option"
        ><input type="checkbox" .checked=${this[n]} @change=${()=>this[n]=!this[n]} /><span
          ><b>${a}</b><br /><small>${u}</small></span
        ></label
      >`,s=$.status?.test_wallet||$.status?.play?t("Not needed here: this exchange has play money."):t("This exchange has real money. Without this, the agent can only read.");return o`<section class="panel agent-setup" aria-labelledby="agent-setup">
      <div>
        <h2 id="agent-setup" tabindex="-1">${t(c`Connect ${this.made.name}`)}</h2>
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
          ${O(c`Version 3.11 or later, after ${o`<code>pip install './quorumbook-client[agent]'</code>`} in Quorumbook’s source folder. For a virtual environment, give the full path of its Python.`)}
        </small>
      </div>
      ${i("realMoney",t("Allow orders with real money"),s)}
      ${i("confirms",t("Ask me before each order"),t("If the client cannot ask, such as OpenClaw, every order fails."))}
      <div class="scroll">
        ${ht("client",t("Client"),Ct,this.client,n=>this.client=n)}
      </div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${It[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>h(this,N,bt).call(this,e)}>
          ${this.copied===e?`\u2713 ${t("Copied")}`:t("Copy")}
        </button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>${t("I have saved it")}</button>
      </div>
    </section>`}};N=new WeakSet,$t=function(){let e=this.python.trim()||"python3",i=[...ft,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],s={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},n={quorumbook:{command:e,args:i,env:s}};return this.client==="mcp"?JSON.stringify({mcpServers:n},null,2):this.client==="shell"?Object.entries(s).map(([a,u])=>`export ${a}=${yt(u)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:n}}),"END",`openclaw skills install "$(${yt(e)} ${ft.join(" ")} --skill)" --force`].join(`
`)},bt=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},r([U({attribute:!1})],y.prototype,"made",2),r([d()],y.prototype,"client",2),r([d()],y.prototype,"python",2),r([d()],y.prototype,"realMoney",2),r([d()],y.prototype,"confirms",2),r([d()],y.prototype,"copied",2),y=r([_("agent-setup")],y);var St=3e3,Mt={agent_spend_exceeded:t("That is above its budget."),agent_order_too_large:t("That is above its largest order."),agent_market_not_allowed:t("It may not trade in that market."),agent_may_only_tighten:t("It cannot raise its own limits."),approval_ended:t("It had ended."),insufficient_funds:t("It has not enough cash."),owner_required:t("An agent may only trade."),terms_not_accepted:t("You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them.")},E,C,I,l,Y,J,vt,gt,wt,kt,Tt,Q,v=class extends x{constructor(){super(...arguments);f(this,l);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";f(this,E,new Map);f(this,C);f(this,I)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(p(this,I))}willUpdate(){lt(t("Agents")),$.session?.account!==p(this,C)&&(q(this,C,$.session?.account),this.made=this.ended=void 0,p(this,E).clear(),h(this,l,Y).call(this))}render(){return o`<h1>${t("Agents")}</h1>
      <p class="agents-intro">
        ${t("Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.")}
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${h(this,l,vt).call(this)}`}};E=new WeakMap,C=new WeakMap,I=new WeakMap,l=new WeakSet,Y=async function(){if(p(this,C)){try{await L();for(let e of w()??[])!b(e)&&p(this,E).has(e.slot)||p(this,E).set(e.slot,(await G(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`${t("This list is not up to date.")} ${K(A(e))}`}this.requestUpdate(),h(this,l,J).call(this)}},J=function(){clearTimeout(p(this,I)),this.isConnected&&q(this,I,setTimeout(()=>{if(dt())return void h(this,l,Y).call(this);w()?.some(b)&&(this.outdated||=t("Tap anywhere to bring this list up to date.")),h(this,l,J).call(this)},St))},vt=function(){let[{session:e},i,{made:s}]=[$,w(),this],n=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?o`<p class="empty">
        <button class="main" @click=${n}>
          ${j?t("Join to create an agent"):t("Connect a wallet to create an agent")}
        </button>
      </p>`:e&&!e.account?o`<p class="empty">
        ${O(c`${o`<a href="/portfolio">${j?t("Get your play money"):t("Deposit cash")}</a>`} first. An agent gets a part of it.`)}
      </p>`:i?nt().available?o`<div class="split agents">
      <div>
        ${s&&it(s,o`<agent-setup .made=${s} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${i.length?"":o`<p class="panel empty">${t("You have no agents yet.")}</p>`}
        ${rt(i,a=>a.slot,a=>h(this,l,gt).call(this,a))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:a})=>[this.made,this.ended]=[a,void 0]}
      ></agent-form>
    </div>`:o`<p class="empty">${t("This exchange does not offer agents yet.")}</p>`:et(4)},gt=function(e){let{slot:i,subaccount:s}=e,[n,a,u]=[T(e),z(s.result),b(e)],S=(Et,Rt,_t="")=>o`<div>
        <dt>${Et}</dt>
        <dd class=${_t}>${Rt}</dd>
      </div>`;return o`<article class="panel agent" aria-labelledby="agent-${i}">
      <div class="bar">
        <div>
          <h2 id="agent-${i}">${n}</h2>
          <small
            >${t(c`${u?t(c`Runs until ${tt(e.expires_at)}`):t("Ended")} · got ${g(s.deposited)}`)}</small
          >
        </div>
        <div class="actions">${h(this,l,wt).call(this,e,n)}</div>
      </div>
      <dl class="totals">
        ${S(t("Result"),a.text,a.tone)}
        ${u?S(t("Cash"),g(s.cash)):S(t("Returned to you"),g(s.returned))}
        ${S(t("In shares"),g(s.positions_value))}
        ${u?S(t("Budget left"),g(e.remaining)):""}
      </dl>
      ${Number(s.shares_without_bid)?o`<p>${t(c`Nobody else bids for ${Z(s.shares_without_bid)} of its shares now, so they count as nothing.`)}</p>`:""}
      ${h(this,l,kt).call(this,e)} ${h(this,l,Tt).call(this,p(this,E).get(i))}
      ${this.trouble.slot===i?o`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},wt=function(e,i){let{slot:s}=e,n=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},a=async()=>{e.keys.length&&!confirm(t(c`The key that ${i} has now will stop working.`))||(this.made=await ct(e,i))},u=async()=>{await at(s),this.made?.slot===s&&(this.made=void 0)};return b(e)?o`<button ?disabled=${this.busy===s} @click=${()=>h(this,l,Q).call(this,s,a)}>
        ${t("New key")}
      </button>
      <button class="main" ?disabled=${this.busy===s} @click=${()=>h(this,l,Q).call(this,s,u)}>
        ${t("Stop")}
      </button>`:o`<button @click=${n}>${t("Start again")}</button>`},kt=function(e){return e.state==="other_broker"?o`<p>
        ${t("It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.")}
      </p>`:b(e)?e.keys.length?"":o`<p>
            <b>${t("It has no key yet.")}</b> ${t("Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get its cash back.")}
          </p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?o`<p>
          ${t("Its shares pay out to you when their markets resolve. Start it again to have it sell them.")}
        </p>`:""},Tt=function(e){return e?e.length?o`<details>
      <summary>
        ${e.length===1?t("1 refused attempt"):t(c`${e.length} refused attempts`)}
      </summary>
      <ul>
        ${e.map(({at:i,action:s,code:n,message:a})=>o`<li>
              <small>${F(i)}</small><br />${t(c`Tried to ${s}.`)}
              ${o`<b>${Mt[n]??K(a)}</b>`}
            </li>`)}
      </ul>
    </details>`:o`<small>${t("No refused attempts.")}</small>`:""},Q=async function(e,i){this.busy=e,this.trouble={slot:0,text:""},await i().catch(s=>this.trouble={slot:e,text:`${K(A(s))} ${t("Try again.")}`}),this.busy=0},r([d()],v.prototype,"made",2),r([d()],v.prototype,"ended",2),r([d()],v.prototype,"busy",2),r([d()],v.prototype,"trouble",2),r([d()],v.prototype,"outdated",2),v=r([_("agents-page")],v);export{v as AgentsPage};
