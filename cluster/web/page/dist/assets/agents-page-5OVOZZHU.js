import{d as tt,f as M,i as et,k as st,l as y,m as g,n as w,o as rt,p as lt}from"./chunk-HFJ66BVC.js";import"./chunk-WII7YHP3.js";import{j as ot}from"./chunk-ZARX3ZOM.js";import{a as at}from"./chunk-DHO36CDO.js";import{f as it}from"./chunk-RYJZFMHD.js";import{b as nt}from"./chunk-YM45BGAR.js";import"./chunk-Q2MYET44.js";import"./chunk-MT765HFY.js";import{o as O}from"./chunk-55TKB7AE.js";import{C as F,v as j}from"./chunk-22JW2IEE.js";import{c as f}from"./chunk-TDMC75YQ.js";import{a as E,b as S,c as l}from"./chunk-YUGXYYUZ.js";import{a as Z}from"./chunk-BXUDQWXJ.js";import{$ as W,J,Q as K,R as Q,T as q,V,W as v,a,b as h,ba as G,c as p,d as L,e as d,i as n,ia as I,la as X,na as z,y as R}from"./chunk-5PQNY5ZP.js";var kt=5,dt=24*366,Tt=64,$,A,B,U,u=class extends R{constructor(){super(...arguments);p(this,$);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";p(this,U,async t=>{t.preventDefault();let s=d(this,$,B).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let e=g()?.find(c=>c.slot===this.ended?.slot),i=()=>{this.waits="The network confirms, as for a deposit"},o=await lt(j(),s,e,i);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:o}))}catch(e){await M().catch(()=>{});let o=g()?.some(c=>y(c)&&w(c)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=F(e)+o}this.waits=""}})}willUpdate(t){t.has("ended")&&(this.name=this.ended?w(this.ended):"")}render(){let t=d(this,$,B).call(this),s=(e,i,o)=>n`<div>
        <label for="agent-${e}"><b>${i}</b></label>
        <input
          type="text"
          id="agent-${e}"
          aria-describedby="agent-${e}-hint"
          inputmode=${e==="name"?"text":"decimal"}
          maxlength=${Tt}
          autocomplete="off"
          .value=${e==="budget"?h(this,$,A):this[e]}
          ?disabled=${!!this.waits}
          @input=${({target:c})=>this[e]=c.value}
        />
        <small id="agent-${e}-hint">${o}</small>
      </div>`;return n`<form class="panel money" aria-labelledby="agent-form" @submit=${h(this,U)}>
      <h2 id="agent-form">${this.ended?`Start ${w(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount",`Amount in ${V()}`,"Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget",`Budget in ${V()} a day`,"The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof t=="string"}>
          ${this.waits||(typeof t=="string"?t:`Sign and give it ${v(t.amount)}`)}
        </button>
        ${this.ended?n`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};$=new WeakSet,A=function(){let t=I(this.amount);return this.budget??(t?Q(kt*t):"")},B=function(){let[t,s,e,i]=[this.name.trim(),I(this.amount),I(this.hours),I(h(this,$,A))];return j()?t?/^\d+$/.test(t)?"Use a letter in the name":g()?.some(o=>y(o)&&w(o)===t)?"An agent has this name":s?s>Number(f.balances?.cash??1/0)?"Not enough cash":!e||e>dt?`Enter up to ${dt} hours`:i?{name:t,amount:s,hours:e,budget:i}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},U=new WeakMap,a([S({attribute:!1})],u.prototype,"ended",2),a([l()],u.prototype,"name",2),a([l()],u.prototype,"amount",2),a([l()],u.prototype,"hours",2),a([l()],u.prototype,"budget",2),a([l()],u.prototype,"waits",2),a([l()],u.prototype,"trouble",2),u=a([E("agent-form")],u);var ct=["-P","-m","quorumbook.client.agent"],Et={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},Rt={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},ht=T=>/^[\w@%+=:,./-]+$/.test(T)?T:`'${T.replaceAll("'",`'"'"'`)}'`,_,ut,pt,m=class extends R{constructor(){super(...arguments);p(this,_);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let t=d(this,_,ut).call(this),s=(i,o,c)=>n`<label class="option"
        ><input type="checkbox" .checked=${this[i]} @change=${()=>this[i]=!this[i]} /><span
          ><b>${o}</b><br /><small>${c}</small></span
        ></label
      >`,e=f.status?.test_wallet||f.status?.play?"Not needed here: this exchange has play money.":"This exchange has real money. Without this, the agent can only read.";return n`<section class="panel agent-setup" aria-labelledby="agent-setup">
      <div>
        <h2 id="agent-setup" tabindex="-1">Connect ${this.made.name}</h2>
        <p>Its key is shown only this once. Whoever has it can trade with the agent’s cash.</p>
      </div>
      <div>
        <label for="agent-python"><b>Python on the agent’s computer</b></label>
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
          Version 3.11 or later, after <code>pip install './quorumbook-client[agent]'</code> in Quorumbook’s source
          folder. For a virtual environment, give the full path of its Python.
        </small>
      </div>
      ${s("realMoney","Allow orders with real money",e)}
      ${s("confirms","Ask me before each order","If the client cannot ask, such as OpenClaw, every order fails.")}
      <div class="scroll">${at("client","Client",Et,this.client,i=>this.client=i)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${Rt[this.client]}</small>
        <pre>${t}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>d(this,_,pt).call(this,t)}>${this.copied===t?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};_=new WeakSet,ut=function(){let t=this.python.trim()||"python3",s=[...ct,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],e={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},i={quorumbook:{command:t,args:s,env:e}};return this.client==="mcp"?JSON.stringify({mcpServers:i},null,2):this.client==="shell"?Object.entries(e).map(([o,c])=>`export ${o}=${ht(c)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:i}}),"END",`openclaw skills install "$(${ht(t)} ${ct.join(" ")} --skill)" --force`].join(`
`)},pt=async function(t){try{await navigator.clipboard.writeText(t),this.copied=t}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},a([S({attribute:!1})],m.prototype,"made",2),a([l()],m.prototype,"client",2),a([l()],m.prototype,"python",2),a([l()],m.prototype,"realMoney",2),a([l()],m.prototype,"confirms",2),a([l()],m.prototype,"copied",2),m=a([E("agent-setup")],m);var _t=3e3,xt={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},k,x,N,r,H,P,mt,ft,yt,bt,vt,D,b=class extends R{constructor(){super(...arguments);p(this,r);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";p(this,k,new Map);p(this,x);p(this,N)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(h(this,N))}willUpdate(){it("Agents"),f.session?.account!==h(this,x)&&(L(this,x,f.session?.account),this.made=this.ended=void 0,h(this,k).clear(),d(this,r,H).call(this))}render(){return n`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${d(this,r,mt).call(this)}`}};k=new WeakMap,x=new WeakMap,N=new WeakMap,r=new WeakSet,H=async function(){if(h(this,x)){try{await M();for(let t of g()??[])!y(t)&&h(this,k).has(t.slot)||h(this,k).set(t.slot,(await J(`/v1/approvals/${t.slot}/refusals`)).data);this.outdated=""}catch(t){this.outdated=`This list is not up to date. ${O(K(t))}`}this.requestUpdate(),d(this,r,P).call(this)}},P=function(){clearTimeout(h(this,N)),this.isConnected&&L(this,N,setTimeout(()=>{if(nt())return void d(this,r,H).call(this);g()?.some(y)&&(this.outdated||="Tap anywhere to bring this list up to date."),d(this,r,P).call(this)},_t))},mt=function(){let[{session:t},s,{made:e}]=[f,g(),this],i=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return t&&!t.address?n`<p class="empty">
        <button class="main" @click=${i}>${q?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:t&&!t.account?n`<p class="empty">
        <a href="/portfolio">${q?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:s?tt().available?n`<div class="split agents">
      <div>
        ${e&&ot(e,n`<agent-setup .made=${e} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":n`<p class="panel empty">You have no agents yet.</p>`}
        ${st(s,o=>o.slot,o=>d(this,r,ft).call(this,o))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:o})=>[this.made,this.ended]=[o,void 0]}
      ></agent-form>
    </div>`:n`<p class="empty">This exchange does not offer agents yet.</p>`:Z(4)},ft=function(t){let{slot:s,subaccount:e}=t,[i,o,c]=[w(t),W(e.result),y(t)],C=(gt,$t,wt="")=>n`<div>
        <dt>${gt}</dt>
        <dd class=${wt}>${$t}</dd>
      </div>`;return n`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${i}</h2>
          <small>${c?`Runs until ${z(t.expires_at)}`:"Ended"} · got ${v(e.deposited)}</small>
        </div>
        <div class="actions">${d(this,r,yt).call(this,t,i)}</div>
      </div>
      <dl class="totals">
        ${C("Result",o.text,o.tone)}
        ${c?C("Cash",v(e.cash)):C("Returned to you",v(e.returned))}
        ${C("In shares",v(e.positions_value))}
        ${c?C("Budget left",v(t.remaining)):""}
      </dl>
      ${Number(e.shares_without_bid)?n`<p>Nobody else bids for ${G(e.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${d(this,r,bt).call(this,t)} ${d(this,r,vt).call(this,h(this,k).get(s))}
      ${this.trouble.slot===s?n`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},yt=function(t,s){let{slot:e}=t,i=()=>{this.ended=t,this.querySelector("#agent-amount")?.focus()},o=async()=>{t.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await rt(t,s))},c=async()=>{await et(e),this.made?.slot===e&&(this.made=void 0)};return y(t)?n`<button ?disabled=${this.busy===e} @click=${()=>d(this,r,D).call(this,e,o)}>New key</button>
      <button class="main" ?disabled=${this.busy===e} @click=${()=>d(this,r,D).call(this,e,c)}>Stop</button>`:n`<button @click=${i}>Start again</button>`},bt=function(t){return t.state==="other_broker"?n`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:y(t)?t.keys.length?"":n`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(t.subaccount.positions_value)||Number(t.subaccount.shares_without_bid)?n`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},vt=function(t){return t?t.length?n`<details>
      <summary>${t.length} refused ${t.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${t.map(({at:s,action:e,code:i,message:o})=>n`<li>
              <small>${X(s)}</small><br />Tried to ${e}. <b>${xt[i]??O(o)}</b>
            </li>`)}
      </ul>
    </details>`:n`<small>No refused attempts.</small>`:""},D=async function(t,s){this.busy=t,this.trouble={slot:0,text:""},await s().catch(e=>this.trouble={slot:t,text:`${O(K(e))} Try again.`}),this.busy=0},a([l()],b.prototype,"made",2),a([l()],b.prototype,"ended",2),a([l()],b.prototype,"busy",2),a([l()],b.prototype,"trouble",2),a([l()],b.prototype,"outdated",2),b=a([E("agents-page")],b);export{b as AgentsPage};
