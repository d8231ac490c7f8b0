import{a as Ae}from"./chunk-CRAPT7LI.js";import{a as De}from"./chunk-GS3WUDE3.js";import{$a as ve,A as Ee,D as f,Da as Ne,F as k,G as Me,H as F,I as pe,J as j,Jb as Pe,K as q,R as C,T as me,a as t,aa as xe,d as V,e as he,ea as ue,f as S,g as Te,ia as Ve,ma as G,n as U,na as $e,pa as E,s as R,v as Re,y as Se,z as Ce}from"./chunk-4PZDRIHS.js";import{a as b,b as l,c as $,d as I,e as p}from"./chunk-EW5OMJWM.js";var m=(a,o)=>t`<div>
    <dt>${a}</dt>
    <dd>${o}</dd>
  </div>`,O=a=>a.map(o=>t`<p class="note" role="status">${o.charAt(0).toUpperCase()}${o.slice(1)}</p>`),ne=({account:a,wallet:o,name:e})=>t`<span
    >${a?`Account ${a}`:`Wallet ${o.slice(0,10)}\u2026 without an account`}${e&&t` (<bdi>${e}</bdi>)`}</span
  >`;function M(a,o,e){return e.length?t`<h3>${a}</h3>
    <div class="revenue-table" role="region" aria-label=${a} tabindex="0">
      <table class="wide">
        <thead>
          <tr>
            ${o.map(s=>t`<th>${s}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${e.map(s=>t`<tr>
                ${s.map(r=>t`<td>${r}</td>`)}
              </tr>`)}
        </tbody>
      </table>
    </div>`:""}function oe(a,o,e){let s=n=>t`<button class="plain link" @click=${()=>document.querySelector("operator-support")?.find(n.wallet)}>${ne(n)}</button>`,r=o.map(n=>[e?t`${s(n.owner)} and ${s(n.peer)}`:t`${s(n.peer)} ${n.is_flagged?t`<b class="down">▲ Flagged</b>`:""}`,f(n.volume),`${n.owner_percent}% and ${n.peer_percent}%`,k(n.trades),C(n.last_at)]);return M(a,["Who","Volume","Of each one\u2019s volume","Trades","Last trade"],r)}var Ye=6e4,je={1:"Today",7:"7 days",30:"30 days",365:"Year"},J,N,Q,be,z=class extends De{constructor(){super(...arguments);$(this,Q);this.days="7";$(this,J);$(this,N,new E(()=>R(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),l(this,N).start(),I(this,J,setInterval(()=>l(this,N).start(),Ye))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(l(this,J))}render(){let e=s=>{this.days=s,l(this,N).start()};return t`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Daily report</h2>
        ${Pe("revenue-days","Period",je,this.days,e)}
      </div>
      ${l(this,N).show(Ge)}
      <p class="revenue-files">
        ${this.button("Days as CSV",()=>p(this,Q,be).call(this,"days"))}
        ${this.button("Markets as CSV",()=>p(this,Q,be).call(this,"markets"))}
      </p>
      ${this.alert()}
    </section>`}};J=new WeakMap,N=new WeakMap,Q=new WeakSet,be=async function(e){let s=`days=${this.days}&table=${e}&decimal_comma=${Ce(.5).includes(",")}`,{csv:r}=await R(`/v1/operator/revenue/csv?${s}`);Ae(`report-${e}-${new Date(Te()).toISOString().slice(0,10)}.csv`,[r])},b([S()],z.prototype,"days",2),z=b([V("operator-revenue")],z);function Ge({total:a,days:o,markets:e,rewards:s,flagged:r,notes:n}){if(!o.length)return t`<p class="empty">Nothing happened in this period.</p>`;let[d,w]=[a.maker!==null,a.gas_eth!==null],i=["Volume","Net",...d?["Maker"]:[]],h=({volume:g,net:u,maker:y})=>[f(g),t`<b>${f(u)}</b>`,...y===null?[]:[Le(y)]],_=o.map(({day:g,figures:u})=>[g,...h(u),...[u.deposits,u.withdrawals].map(y=>f(y)),...[u.new_users,u.returning_users].map(y=>k(y)),...w?[u.gas_eth]:[]]),T=e.map(({name:g,event_name:u,figures:y})=>[t`${g}${g.includes(u)?"":t`<small>${u}</small>`}`,...h(y),k(y.users),...[y.fees,y.rebates].map(Y=>f(Y))]),x=["Deposits","Withdrawals","New users","Returning",...w?["Gas, ETH"]:[]];return t`<dl class="totals">
      ${m("Volume, at face value",f(a.volume))} ${m("Fees after rebates",F(a.net))}
      ${m("Rebates",F(a.rebates))} ${s===null?"":m("Cost of rewards",F(s))}
      ${w?m("Gas",`${a.gas_eth} ETH`):""}
      ${d?m("Market maker, realized",Le(a.maker)):""}
      ${m("Deposits",f(a.deposits))} ${m("Withdrawals",f(a.withdrawals))}
      ${m("New users",k(a.new_users))} ${m("Returning users",k(a.returning_users))}
    </dl>
    ${O(n)} ${oe("Wallets that mostly trade with each other",r,!0)}
    ${M("By day",["Day (UTC)",...i,...x],_)}
    ${M("Top markets",["Market",...i,"Users","Fees","Rebates"],T)}`}var Le=a=>t`<span class=${pe(a).tone}>${pe(a).text}</span>`;var ze={free:"Free",in_orders:"In orders",in_positions:"In positions",on_its_way_in:"On its way in",on_its_way_out:"On its way out",total:"Total"},ee,P,A,fe,Ie,D=class extends U{constructor(){super(...arguments);$(this,A);this.wallet="";this.order="";this.searches=0;$(this,ee,"");$(this,P,new E(()=>R(`/v1/operator/users?text=${encodeURIComponent(l(this,ee))}`)))}async find(e){this.querySelector("input").value=I(this,ee,e),[this.wallet,this.order,l(this,P).value]=["","",void 0];let s=++this.searches;this.scrollIntoView({block:"nearest"}),await l(this,P).start();let r=l(this,P).current()?.data??[];r.length===1&&s===this.searches&&p(this,A,fe).call(this,r[0])}render(){return t`<section aria-labelledby="support-title">
      <h2 id="support-title">Support</h2>
      <form class="support-search" @submit=${s=>{s.preventDefault(),this.find(this.querySelector("input").value.trim())}}>
        <label>Name, wallet, account, order or transaction hash<input type="text" required maxlength="100" /></label>
        <button class="main">Find</button>
      </form>
      ${this.searches?l(this,P).show(s=>p(this,A,Ie).call(this,s),1):""}
      ${this.order&&ve(this.order,t`<support-order .order=${this.order}></support-order>`)}
      ${this.wallet&&ve(this.wallet,t`<support-user
            .wallet=${this.wallet}
            @open-order=${({detail:s})=>this.order=s}
          ></support-user>`)}
    </section>`}};ee=new WeakMap,P=new WeakMap,A=new WeakSet,fe=function({user:e,order_id:s}){[this.wallet,this.order]=[e.wallet,s??""]},Ie=function({data:e,notes:s}){let r=({by:n,order_id:d,detail:w})=>w??(d?`placed order ${d}`:`found by ${n}`);return t`<ul class="support-matches" aria-label="Matches">
        ${e.map(n=>t`<li>
              <button class="plain link" @click=${()=>p(this,A,fe).call(this,n)}>${ne(n.user)}</button>:
              ${r(n)}
            </li>`)}
      </ul>
      ${O(e.length||s.length?s:["Nobody was found."])}`},b([S()],D.prototype,"wallet",2),b([S()],D.prototype,"order",2),b([S()],D.prototype,"searches",2),D=b([V("operator-support")],D);var te,ie,Ue,X=class extends U{constructor(){super(...arguments);$(this,ie);this.wallet="";$(this,te,new E(()=>R(`/v1/operator/users/${this.wallet}`)))}connectedCallback(){super.connectedCallback(),l(this,te).start()}render(){return l(this,te).show(e=>p(this,ie,Ue).call(this,e))}};te=new WeakMap,ie=new WeakSet,Ue=function({user:e,funds:s,in_wallet:r,...n}){let d=n.transfers.map(({what:i,amount:h,stage:_,transaction:T,payable_at:x})=>[i,f(h),x&&_==="queued"?`queued until ${C(x)}`:_,T?t`<code>${T}</code>`:"\u2013"]),w=n.orders.map(({order:i,title:h})=>[t`<button
        class="plain link"
        @click=${()=>this.dispatchEvent(new CustomEvent("open-order",{detail:i.order_id}))}
      >
        ${h}
      </button>`,C(i.placed_at),Fe(i),i.price?q(i.price):"\u2013",j(i.filled),i.state]);return t`<h3>${ne(e)}</h3>
      <p><code>${e.wallet}</code></p>
      <dl class="totals">${Object.entries(ze).map(([i,h])=>m(h,f(s[i])))}</dl>
      ${Number(r)?t`<p><b>${f(r)} are in the user’s own wallet.</b> They trade only after a deposit.</p>`:""}
      ${O(n.notes)}
      ${M("Deposits and withdrawals",["What","Amount","Stage","Transaction"],d)}
      ${M("Newest orders",["Market","Placed","What","Limit","Filled","State"],w)}
      ${oe("Counterparties",n.counterparties,!1)}`},b([he({attribute:!1})],X.prototype,"wallet",2),X=b([V("support-user")],X);var se,Z=class extends U{constructor(){super(...arguments);this.order="";$(this,se,new E(()=>R(`/v1/operator/orders/${this.order}`)))}connectedCallback(){super.connectedCallback(),l(this,se).start().then(()=>this.scrollIntoView({block:"nearest"}))}render(){return l(this,se).show(Je)}};se=new WeakMap,b([he({attribute:!1})],Z.prototype,"order",2),Z=b([V("support-order")],Z);var Fe=({side:a,outcome:o})=>a&&o?`${a} ${o.toUpperCase()}`:"\u2013";function Je({order:a,title:o,fills:e,book:s,notes:r}){let n=e.map(i=>[C(i.time),q(i.price),j(i.shares),F(i.fee),i.liquidity]),d=(i,h)=>h.map(([_,T])=>[i,q(_),j(T)]),w=s?[...d("For sale",s.asks).reverse(),...d("Bid",s.bids)]:[];return t`<h3>Order ${a.order_id}: ${Fe(a)} in ${o}</h3>
    <dl class="totals">
      ${m("Limit",a.price?q(a.price):"Unknown")}
      ${m("Average price",a.average_price?q(a.average_price):"\u2013")}
      ${m("Shares filled",j(a.filled))} ${m("Placed",C(a.placed_at))}
      ${m("State",a.reason?.replaceAll("_"," ")??a.state)}
    </dl>
    ${O(s&&!w.length?[...r,"the book was empty"]:r)}
    ${M("Fills",["Time","Price","Shares","Fee","As"],n)}
    ${M(`The book of ${s?.outcome.toUpperCase()} at that moment`,["Side","Price","Shares"],w)}`}var Qe=5e3,Xe=1e3,Ze={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},et={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},B,H,L,K,v,qe,ye,Oe,le,We,Be,W=class extends U{constructor(){super(...arguments);$(this,v);this.trouble="";this.copied="";$(this,B);$(this,H,new E(()=>R("/v1/operator")));$(this,L,new E(tt));$(this,K,()=>{p(this,v,qe).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",l(this,K)),l(this,K).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(l(this,B)),removeEventListener("hashchange",l(this,K))}render(){if(Ne("Operator"),!G.session)return t`<h1>Operator</h1>`;if(!$e())return t`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>
        <p>
          With a key that has the role reader, run
          <code>quorumbook --as KEY web login --url ${location.origin}</code> anywhere.
        </p>`;let e=!1,s=l(this,H).show(n=>(e=!0,p(this,v,Oe).call(this,n))),r=t`<operator-support></operator-support><operator-revenue></operator-revenue>`;return t`${e?"":t`<h1>Operator</h1>`}${s}${G.status?.history?r:""}`}};B=new WeakMap,H=new WeakMap,L=new WeakMap,K=new WeakMap,v=new WeakSet,qe=async function(){await G.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(history.state,"",location.pathname),await Re("/v1/operator/login",{token:e}).then(s=>G.enter(s)).catch(s=>this.trouble=Se(s))),await p(this,v,ye).call(this)},ye=async function(){clearTimeout(l(this,B)),$e()&&await Promise.all([l(this,H).start(),l(this,L).start()]),this.isConnected&&I(this,B,setTimeout(()=>p(this,v,ye).call(this),Qe))},Oe=function({is_up:e,nodes:s,batches:r,pauses:n,alerts:d,findings:w,challenge_seconds:i,...h}){let _=st(l(this,L).value??[]),T=_.filter(({proposal:c})=>!c||c.disputed).length,x=s.filter(({node:c})=>c===null).length,g=[...w,...d??[]],u=T+x+n.length+g.length,y=!l(this,H).isKnown&&"This page is out of date."||!l(this,L).isKnown&&"The markets to decide are unknown."||!d&&"Alerts are not connected.",Y=e?y||"Nothing needs you.":"",He=n.some(({what:c})=>c==="exchange"),ce=c=>c===null?"\u2013":`${Ee(c,1)} ms`,ke=h.latency_seconds,_e=h.p50_ms===null?"":ke?`in the last ${k(ke)} s`:"since the leader started",ae=(c,de,re="")=>t`<div>
        <dt>${c}</dt>
        <dd class="live">${de}</dd>
        ${re&&t`<dd class="note">${re}</dd>`}
      </div>`;return t`<h1>
        Trading is ${e?He?"paused":"up":"down"}.
        ${u?`${u} ${u===1?"thing needs":"things need"} you.`:Y}
      </h1>
      ${d?"":t`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${ae("Commands a second",k(h.commands_per_second))} ${ae("Typical answer",ce(h.p50_ms),_e)}
        ${ae("Slowest 1%",ce(h.p99_ms),_e)} ${ae("Open orders",k(h.open_orders))}
      </dl>
      ${g.length||n.length?t`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${g.map(at)} ${n.map(c=>p(this,v,We).call(this,c))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${_.length?t`<ul>
                ${_.map(c=>p(this,v,Be).call(this,c,!!(c.challenge_seconds??i)))}
              </ul>`:t`<p class="empty">${l(this,L).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
      </section>
      <div class="halves">
        <section>
          <h2>Nodes</h2>
          <table class="wide named">
            <thead>
              <tr>
                <th>Node</th>
                <th>Role</th>
                <th>Entries behind</th>
                <th class="far">Disk write</th>
                <th class="far">Disk free</th>
              </tr>
            </thead>
            <tbody class="live">
              ${s.map(c=>t`<tr>
                    <td><b>${c.node??c.address}</b></td>
                    <td>${c.role??t`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(c.behind??0)>Xe?"down":""}>
                      ${c.behind===null?"\u2013":k(c.behind)}
                    </td>
                    <td class="far">${ce(c.sync_ms)}</td>
                    <td class="far">${c.disk_free===null?"\u2013":Me(c.disk_free)}</td>
                  </tr>`)}
            </tbody>
          </table>
        </section>
        <section>
          <h2>Settlement batches</h2>
          ${r.length?t`<table class="wide named">
                  <thead>
                    <tr>
                      <th>Batch</th>
                      <th>State</th>
                      <th>Signatures</th>
                      <th>Sealed</th>
                    </tr>
                  </thead>
                  <tbody>
                    ${r.map(({number:c,signatures:de,state:re,time:Ke})=>t`<tr>
                          <td><b>${k(c)}</b></td>
                          <td>${et[re]}</td>
                          <td>${de}</td>
                          <td>${C(Ke)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:t`<p class="empty">${i===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>`},le=function(e,s){let r=async({currentTarget:d})=>{getSelection()?.selectAllChildren(d.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},n=window.isSecureContext?"Copied":"Selected";return t`<p>
      <code>${e}</code>
      <button class="plain link" @click=${r}>${this.copied===e?n:s}</button>
    </p>`},We=function(e){let{what:s,name:r,level:n,command:d}=e,w={exchange:"The exchange",event:r,market:r,account:`Account ${r}`,key:`Key ${r}`},i=ue(e);return t`<li class="alarm">
      <b class="down">▲ ${n==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${i&&`${i}: `}${w[s]} ${Ze[n]} ${p(this,v,le).call(this,d,"Copy, to end this")}
      </div>
    </li>`},Be=function({id:e,name:s,proposal:r,stake:n,...d},w){let i=r?"resolution decide":w?"resolution propose":"market resolve",h=r&&Ve({...d,id:e,name:s,result:r.price}),_=r?r.disputed?t`<b class="down">▲ Disputed</b>`:t`<span>○ Proposed</span>`:t`<b>● No answer</b>`,T=ue({...d,name:s}),x=[d.closes_at&&`closed ${me(d.closes_at)}`,h&&`proposed ${h}`,r?.final_at&&!r.disputed&&`final at ${me(r.final_at)}, unless disputed`,ge({...d,proposal:r})&&"this also decides the other answers of the event"],g=(y,Y)=>p(this,v,le).call(this,`quorumbook ${i} ${e} ${Y}`,`Copy, if ${xe(d,y)} is right`),u=r&&!r.disputed;return t`<li class="alarm">
      ${_}
      <div>
        ${T&&`${T}: `}<a href="/events/${d.event}?market=${e}">${s}</a><br />
        <b>${f(n)} at stake</b><br />
        <small>${x.filter(Boolean).join(" \xB7 ")}</small>
        ${u?p(this,v,le).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[g("yes",1),g("no",0)]}
      </div>
    </li>`},b([S()],W.prototype,"trouble",2),b([S()],W.prototype,"copied",2),W=b([V("operator-page")],W);async function tt(){let a=[];for(let o="";o!==null;){let e=await R(`/v1/markets?state=closed&limit=500${o&&`&cursor=${o}`}`);a.push(...e.data),o=e.next_cursor}return a}var ge=({event_kind:a,proposal:o})=>a!=="independent"&&Number(o?.price)===1;function st(a){let o=new Map(a.filter(ge).map(({event:e})=>[e,0]));for(let{event:e,open_interest:s}of a)o.has(e)&&o.set(e,Math.max(o.get(e),Number(s)));return a.filter(({event:e,proposal:s})=>s||!o.has(e)).map(e=>({...e,stake:ge(e)?o.get(e.event):Number(e.open_interest)})).sort((e,s)=>s.stake-e.stake)}var at=({name:a,severity:o,summary:e})=>t`<li class="alarm">
    ${o==="critical"?t`<b class="down">▲ Critical</b>`:t`<b>● Warning</b>`}
    <div>${e}<br /><small>${a}</small></div>
  </li>`;export{W as OperatorPage};
