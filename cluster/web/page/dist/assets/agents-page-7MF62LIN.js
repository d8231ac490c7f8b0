import{d as F,f as M,i as tt,j as et,k as v,l as $,m as w,n as ot,o as at}from"./chunk-WYZRWR45.js";import"./chunk-SR4C3XZ5.js";import{j as it}from"./chunk-WU4B3UTW.js";import{a as nt}from"./chunk-BIVCI62B.js";import{f as st}from"./chunk-P6OKGFU4.js";import"./chunk-LNQGKDZ5.js";import"./chunk-RCLD35I2.js";import{m as O}from"./chunk-MTZZJAHM.js";import{C as Z,v as j}from"./chunk-WOLR24JJ.js";import{c as f}from"./chunk-7A66QWDV.js";import{a as E,b as I,c as r}from"./chunk-5KD26EHA.js";import{a as z}from"./chunk-XJC4FHYN.js";import{$ as S,A as Y,H as L,I as J,K as q,M as V,N as b,S as Q,U as W,a,b as h,c as p,ca as G,d as K,e as d,ea as X,i as n,na as R}from"./chunk-6BYCCFAX.js";var $t=5,rt=24*366,wt=64,g,A,B,U,u=class extends R{constructor(){super(...arguments);p(this,g);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";p(this,U,async t=>{t.preventDefault();let s=d(this,g,B).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let e=$()?.find(c=>c.slot===this.ended?.slot),i=()=>{this.waits="The network confirms, as for a deposit"},o=await at(j(),s,e,i);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:o}))}catch(e){await M().catch(()=>{});let o=$()?.some(c=>v(c)&&w(c)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=Z(e)+o}this.waits=""}})}willUpdate(t){t.has("ended")&&(this.name=this.ended?w(this.ended):"")}render(){let t=d(this,g,B).call(this),s=(e,i,o)=>n`<div>
        <label for="agent-${e}"><b>${i}</b></label>
        <input
          type="text"
          id="agent-${e}"
          aria-describedby="agent-${e}-hint"
          inputmode=${e==="name"?"text":"decimal"}
          maxlength=${wt}
          autocomplete="off"
          .value=${e==="budget"?h(this,g,A):this[e]}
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
          ${this.waits||(typeof t=="string"?t:`Sign and give it ${b(t.amount)}`)}
        </button>
        ${this.ended?n`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};g=new WeakSet,A=function(){let t=S(this.amount);return this.budget??(t?J($t*t):"")},B=function(){let[t,s,e,i]=[this.name.trim(),S(this.amount),S(this.hours),S(h(this,g,A))];return j()?t?/^\d+$/.test(t)?"Use a letter in the name":$()?.some(o=>v(o)&&w(o)===t)?"An agent has this name":s?s>Number(f.balances?.cash??1/0)?"Not enough cash":!e||e>rt?`Enter up to ${rt} hours`:i?{name:t,amount:s,hours:e,budget:i}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},U=new WeakMap,a([I({attribute:!1})],u.prototype,"ended",2),a([r()],u.prototype,"name",2),a([r()],u.prototype,"amount",2),a([r()],u.prototype,"hours",2),a([r()],u.prototype,"budget",2),a([r()],u.prototype,"waits",2),a([r()],u.prototype,"trouble",2),u=a([E("agent-form")],u);var lt=["-P","-m","quorumbook.client.agent"],kt={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},Tt={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},ct=T=>/^[\w@%+=:,./-]+$/.test(T)?T:`'${T.replaceAll("'",`'"'"'`)}'`,_,dt,ht,m=class extends R{constructor(){super(...arguments);p(this,_);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let t=d(this,_,dt).call(this),s=(i,o,c)=>n`<label class="option"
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
      <div class="scroll">${nt("client","Client",kt,this.client,i=>this.client=i)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${Tt[this.client]}</small>
        <pre>${t}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>d(this,_,ht).call(this,t)}>${this.copied===t?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};_=new WeakSet,dt=function(){let t=this.python.trim()||"python3",s=[...lt,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],e={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},i={quorumbook:{command:t,args:s,env:e}};return this.client==="mcp"?JSON.stringify({mcpServers:i},null,2):this.client==="shell"?Object.entries(e).map(([o,c])=>`export ${o}=${ct(c)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:i}}),"END",`openclaw skills install "$(${ct(t)} ${lt.join(" ")} --skill)" --force`].join(`
`)},ht=async function(t){try{await navigator.clipboard.writeText(t),this.copied=t}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},a([I({attribute:!1})],m.prototype,"made",2),a([r()],m.prototype,"client",2),a([r()],m.prototype,"python",2),a([r()],m.prototype,"realMoney",2),a([r()],m.prototype,"confirms",2),a([r()],m.prototype,"copied",2),m=a([E("agent-setup")],m);var Et=3e3,Rt={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},k,x,N,l,H,ut,pt,mt,ft,yt,P,y=class extends R{constructor(){super(...arguments);p(this,l);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";p(this,k,new Map);p(this,x);p(this,N)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(h(this,N))}willUpdate(){st("Agents"),f.session?.account!==h(this,x)&&(K(this,x,f.session?.account),this.made=this.ended=void 0,h(this,k).clear(),d(this,l,H).call(this))}render(){return n`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${d(this,l,ut).call(this)}`}};k=new WeakMap,x=new WeakMap,N=new WeakMap,l=new WeakSet,H=async function(){if(h(this,x)){try{await M();for(let t of $()??[])!v(t)&&h(this,k).has(t.slot)||h(this,k).set(t.slot,(await Y(`/v1/approvals/${t.slot}/refusals`)).data);this.outdated=""}catch(t){this.outdated=`This list is not up to date. ${O(L(t))}`}this.requestUpdate(),clearTimeout(h(this,N)),this.isConnected&&K(this,N,setTimeout(()=>d(this,l,H).call(this),Et))}},ut=function(){let[{session:t},s,{made:e}]=[f,$(),this],i=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return t&&!t.address?n`<p class="empty">
        <button class="main" @click=${i}>${q?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:t&&!t.account?n`<p class="empty">
        <a href="/portfolio">${q?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:s?F().available?n`<div class="split agents">
      <div>
        ${e&&it(e,n`<agent-setup .made=${e} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":n`<p class="panel empty">You have no agents yet.</p>`}
        ${et(s,o=>o.slot,o=>d(this,l,pt).call(this,o))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:o})=>[this.made,this.ended]=[o,void 0]}
      ></agent-form>
    </div>`:n`<p class="empty">This exchange does not offer agents yet.</p>`:z(4)},pt=function(t){let{slot:s,subaccount:e}=t,[i,o,c]=[w(t),Q(e.result),v(t)],C=(bt,vt,gt="")=>n`<div>
        <dt>${bt}</dt>
        <dd class=${gt}>${vt}</dd>
      </div>`;return n`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${i}</h2>
          <small>${c?`Runs until ${X(t.expires_at)}`:"Ended"} · got ${b(e.deposited)}</small>
        </div>
        <div class="actions">${d(this,l,mt).call(this,t,i)}</div>
      </div>
      <dl class="totals">
        ${C("Result",o.text,o.tone)}
        ${c?C("Cash",b(e.cash)):C("Returned to you",b(e.returned))}
        ${C("In shares",b(e.positions_value))}
        ${c?C("Budget left",b(t.remaining)):""}
      </dl>
      ${Number(e.shares_without_bid)?n`<p>Nobody else bids for ${W(e.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${d(this,l,ft).call(this,t)} ${d(this,l,yt).call(this,h(this,k).get(s))}
      ${this.trouble.slot===s?n`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},mt=function(t,s){let{slot:e}=t,i=()=>{this.ended=t,this.querySelector("#agent-amount")?.focus()},o=async()=>{t.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await ot(t,s))},c=async()=>{await tt(e),this.made?.slot===e&&(this.made=void 0)};return v(t)?n`<button ?disabled=${this.busy===e} @click=${()=>d(this,l,P).call(this,e,o)}>New key</button>
      <button class="main" ?disabled=${this.busy===e} @click=${()=>d(this,l,P).call(this,e,c)}>Stop</button>`:n`<button @click=${i}>Start again</button>`},ft=function(t){return t.state==="other_broker"?n`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:v(t)?t.keys.length?"":n`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(t.subaccount.positions_value)||Number(t.subaccount.shares_without_bid)?n`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},yt=function(t){return t?t.length?n`<details>
      <summary>${t.length} refused ${t.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${t.map(({at:s,action:e,code:i,message:o})=>n`<li>
              <small>${G(s)}</small><br />Tried to ${e}. <b>${Rt[i]??O(o)}</b>
            </li>`)}
      </ul>
    </details>`:n`<small>No refused attempts.</small>`:""},P=async function(t,s){this.busy=t,this.trouble={slot:0,text:""},await s().catch(e=>this.trouble={slot:t,text:`${O(L(e))} Try again.`}),this.busy=0},a([r()],y.prototype,"made",2),a([r()],y.prototype,"ended",2),a([r()],y.prototype,"busy",2),a([r()],y.prototype,"trouble",2),a([r()],y.prototype,"outdated",2),y=a([E("agents-page")],y);export{y as AgentsPage};
