import{a as Ae}from"./chunk-CRAPT7LI.js";import{a as De}from"./chunk-2A3QSYMM.js";import{B as Se,C as Ce,D as Ee,G as f,Ha as Ve,K as k,L as xe,M as F,N as pe,O as Y,P as O,W as E,Wb as Pe,Y as ue,a as s,d as N,db as be,e as he,f as C,fa as Me,g as Te,ia as me,n as q,na as Ne,qa as j,ra as $e,s as R,ta as x,w as Re}from"./chunk-6WH3VNN7.js";import{a as v,b as c,c as b,d as I,e as p}from"./chunk-QR4VDYGK.js";var u=(a,r)=>s`<div>
    <dt>${a}</dt>
    <dd>${r}</dd>
  </div>`,U=a=>a.map(r=>s`<p class="note" role="status">${r.charAt(0).toUpperCase()}${r.slice(1)}</p>`),ne=({account:a,wallet:r,name:e})=>s`<span
    >${a?`Account ${a}`:`Wallet ${r.slice(0,10)}\u2026 without an account`}${e&&s` (<bdi>${e}</bdi>)`}</span
  >`;function M(a,r,e){return e.length?s`<h3>${a}</h3>
    <div class="revenue-table" role="region" aria-label=${a} tabindex="0">
      <table class="wide">
        <thead>
          <tr>
            ${r.map(t=>s`<th>${t}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${e.map(t=>s`<tr>
                ${t.map(n=>s`<td>${n}</td>`)}
              </tr>`)}
        </tbody>
      </table>
    </div>`:""}function re(a,r,e){let t=o=>s`<button class="plain link" @click=${()=>document.querySelector("operator-support")?.find(o.wallet)}>${ne(o)}</button>`,n=r.map(o=>[e?s`${t(o.owner)} and ${t(o.peer)}`:s`${t(o.peer)} ${o.is_flagged?s`<b class="down">▲ Flagged</b>`:""}`,f(o.volume),`${o.owner_percent}% and ${o.peer_percent}%`,k(o.trades),E(o.last_at)]);return M(a,["Who","Volume","Of each one\u2019s volume","Trades","Last trade"],n)}var Ye=6e4,je={1:"Today",7:"7 days",30:"30 days",365:"Year"},z,V,J,ve,G=class extends De{constructor(){super(...arguments);b(this,J);this.days="7";b(this,z);b(this,V,new x(()=>R(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),c(this,V).start(),I(this,z,setInterval(()=>c(this,V).start(),Ye))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(c(this,z))}render(){let e=t=>{this.days=t,c(this,V).start()};return s`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Daily report</h2>
        ${Pe("revenue-days","Period",je,this.days,e)}
      </div>
      ${c(this,V).show(Ge)}
      <p class="revenue-files">
        ${this.button("Days as CSV",()=>p(this,J,ve).call(this,"days"))}
        ${this.button("Markets as CSV",()=>p(this,J,ve).call(this,"markets"))}
      </p>
      ${this.alert()}
    </section>`}};z=new WeakMap,V=new WeakMap,J=new WeakSet,ve=async function(e){let t=`days=${this.days}&table=${e}&decimal_comma=${Ce(.5).includes(",")}`,{csv:n}=await R(`/v1/operator/revenue/csv?${t}`);Ae(`report-${e}-${new Date(Te()).toISOString().slice(0,10)}.csv`,[n])},v([C()],G.prototype,"days",2),G=v([N("operator-revenue")],G);function Ge({total:a,days:r,markets:e,rewards:t,flagged:n,notes:o}){if(!r.length)return s`<p class="empty">Nothing happened in this period.</p>`;let[i,w]=[a.maker!==null,a.gas_eth!==null],l=["Volume","Net",...i?["Maker"]:[]],h=({volume:_,net:$,maker:y})=>[f(_),s`<b>${f($)}</b>`,...y===null?[]:[Le(y)]],g=r.map(({day:_,figures:$})=>[_,...h($),...[$.deposits,$.withdrawals].map(y=>f(y)),...[$.new_users,$.returning_users].map(y=>k(y)),...w?[$.gas_eth]:[]]),T=e.map(({name:_,event_name:$,figures:y})=>[s`${_}${_.includes($)?"":s`<small>${$}</small>`}`,...h(y),k(y.users),...[y.fees,y.rebates].map(le=>f(le))]),S=["Deposits","Withdrawals","New users","Returning",...w?["Gas, ETH"]:[]];return s`<dl class="totals">
      ${u("Volume, at face value",f(a.volume))} ${u("Fees after rebates",F(a.net))}
      ${u("Rebates",F(a.rebates))} ${t===null?"":u("Cost of rewards",F(t))}
      ${w?u("Gas",`${a.gas_eth} ETH`):""}
      ${i?u("Market maker, realized",Le(a.maker)):""}
      ${u("Deposits",f(a.deposits))} ${u("Withdrawals",f(a.withdrawals))}
      ${u("New users",k(a.new_users))} ${u("Returning users",k(a.returning_users))}
    </dl>
    ${U(o)} ${re("Wallets that mostly trade with each other",n,!0)}
    ${M("By day",["Day (UTC)",...l,...S],g)}
    ${M("Top markets",["Market",...l,"Users","Fees","Rebates"],T)}`}var Le=a=>s`<span class=${pe(a).tone}>${pe(a).text}</span>`;var ze={free:"Free",in_orders:"In orders",in_positions:"In positions",on_its_way_in:"On its way in",on_its_way_out:"On its way out",total:"Total"},Z,P,A,fe,Ie,D=class extends q{constructor(){super(...arguments);b(this,A);this.wallet="";this.order="";this.searches=0;b(this,Z,"");b(this,P,new x(()=>R(`/v1/operator/users?text=${encodeURIComponent(c(this,Z))}`)))}async find(e){this.querySelector("input").value=I(this,Z,e),[this.wallet,this.order,c(this,P).value]=["","",void 0];let t=++this.searches;this.scrollIntoView({block:"nearest"}),await c(this,P).start();let n=c(this,P).current()?.data??[];n.length===1&&t===this.searches&&p(this,A,fe).call(this,n[0])}render(){return s`<section aria-labelledby="support-title">
      <h2 id="support-title">Support</h2>
      <form class="support-search" @submit=${t=>{t.preventDefault(),this.find(this.querySelector("input").value.trim())}}>
        <label>Name, wallet, account, order or transaction hash<input type="text" required maxlength="100" /></label>
        <button class="main">Find</button>
      </form>
      ${this.searches?c(this,P).show(t=>p(this,A,Ie).call(this,t),1):""}
      ${this.order&&be(this.order,s`<support-order .order=${this.order}></support-order>`)}
      ${this.wallet&&be(this.wallet,s`<support-user
            .wallet=${this.wallet}
            @open-order=${({detail:t})=>this.order=t}
          ></support-user>`)}
    </section>`}};Z=new WeakMap,P=new WeakMap,A=new WeakSet,fe=function({user:e,order_id:t}){[this.wallet,this.order]=[e.wallet,t??""]},Ie=function({data:e,notes:t}){let n=({by:o,order_id:i,detail:w})=>w??(i?`placed order ${i}`:`found by ${o}`);return s`<ul class="support-matches" aria-label="Matches">
        ${e.map(o=>s`<li>
              <button class="plain link" @click=${()=>p(this,A,fe).call(this,o)}>${ne(o.user)}</button>:
              ${n(o)}
            </li>`)}
      </ul>
      ${U(e.length||t.length?t:["Nobody was found."])}`},v([C()],D.prototype,"wallet",2),v([C()],D.prototype,"order",2),v([C()],D.prototype,"searches",2),D=v([N("operator-support")],D);var ee,ie,qe,Q=class extends q{constructor(){super(...arguments);b(this,ie);this.wallet="";b(this,ee,new x(()=>R(`/v1/operator/users/${this.wallet}`)))}connectedCallback(){super.connectedCallback(),c(this,ee).start()}render(){return c(this,ee).show(e=>p(this,ie,qe).call(this,e))}};ee=new WeakMap,ie=new WeakSet,qe=function({user:e,funds:t,in_wallet:n,...o}){let i=o.transfers.map(({what:l,amount:h,stage:g,transaction:T,payable_at:S})=>[l,f(h),S&&g==="queued"?`queued until ${E(S)}`:g,T?s`<code>${T}</code>`:"\u2013"]),w=o.orders.map(({order:l,title:h})=>[s`<button
        class="plain link"
        @click=${()=>this.dispatchEvent(new CustomEvent("open-order",{detail:l.order_id}))}
      >
        ${h}
      </button>`,E(l.placed_at),Fe(l),l.price?O(l.price):"\u2013",Y(l.filled),l.state]);return s`<h3>${ne(e)}</h3>
      <p><code>${e.wallet}</code></p>
      <dl class="totals">${Object.entries(ze).map(([l,h])=>u(h,f(t[l])))}</dl>
      ${Number(n)?s`<p><b>${f(n)} are in the user’s own wallet.</b> They trade only after a deposit.</p>`:""}
      ${U(o.notes)}
      ${M("Deposits and withdrawals",["What","Amount","Stage","Transaction"],i)}
      ${M("Newest orders",["Market","Placed","What","Limit","Filled","State"],w)}
      ${re("Counterparties",o.counterparties,!1)}`},v([he({attribute:!1})],Q.prototype,"wallet",2),Q=v([N("support-user")],Q);var te,X=class extends q{constructor(){super(...arguments);this.order="";b(this,te,new x(()=>R(`/v1/operator/orders/${this.order}`)))}connectedCallback(){super.connectedCallback(),c(this,te).start().then(()=>this.scrollIntoView({block:"nearest"}))}render(){return c(this,te).show(Je)}};te=new WeakMap,v([he({attribute:!1})],X.prototype,"order",2),X=v([N("support-order")],X);var Fe=({side:a,outcome:r})=>a&&r?`${a} ${r.toUpperCase()}`:"\u2013";function Je({order:a,title:r,fills:e,book:t,notes:n}){let o=e.map(l=>[E(l.time),O(l.price),Y(l.shares),F(l.fee),l.liquidity]),i=(l,h)=>h.map(([g,T])=>[l,O(g),Y(T)]),w=t?[...i("For sale",t.asks).reverse(),...i("Bid",t.bids)]:[];return s`<h3>Order ${a.order_id}: ${Fe(a)} in ${r}</h3>
    <dl class="totals">
      ${u("Limit",a.price?O(a.price):"Unknown")}
      ${u("Average price",a.average_price?O(a.average_price):"\u2013")}
      ${u("Shares filled",Y(a.filled))} ${u("Placed",E(a.placed_at))}
      ${u("State",a.reason?.replaceAll("_"," ")??a.state)}
    </dl>
    ${U(t&&!w.length?[...n,"the book was empty"]:n)}
    ${M("Fills",["Time","Price","Shares","Fee","As"],o)}
    ${M(`The book of ${t?.outcome.toUpperCase()} at that moment`,["Side","Price","Shares"],w)}`}var Qe=5e3,Xe=1e3,Ze={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},et={signed:s`<b>● Signed</b>`,proposed:s`<span>○ Proposed</span>`,out:s`<span>○ Out</span>`,disputed:s`<b class="down">▲ Disputed</b>`},tt={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},H,B,L,K,m,Oe,ye,Ue,se,We,He,W=class extends q{constructor(){super(...arguments);b(this,m);this.trouble="";this.copied="";b(this,H);b(this,B,new x(()=>R("/v1/operator")));b(this,L,new x(st));b(this,K,()=>{p(this,m,Oe).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",c(this,K)),c(this,K).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(c(this,H)),removeEventListener("hashchange",c(this,K))}render(){if(Ve("Operator"),!j.session)return s`<h1>Operator</h1>`;if(!$e())return s`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>
        <p>
          With a key that has the role reader, run
          <code>quorumbook --as KEY web login --url ${location.origin}</code> anywhere.
        </p>`;let e=!1,t=c(this,B).show(o=>(e=!0,p(this,m,Ue).call(this,o))),n=s`<operator-support></operator-support><operator-revenue></operator-revenue>`;return s`${e?"":s`<h1>Operator</h1>`}${t}${j.status?.history?n:""}`}};H=new WeakMap,B=new WeakMap,L=new WeakMap,K=new WeakMap,m=new WeakSet,Oe=async function(){await j.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(history.state,"",location.pathname),await Re("/v1/operator/login",{token:e}).then(t=>j.enter(t)).catch(t=>this.trouble=Se(t))),await p(this,m,ye).call(this)},ye=async function(){clearTimeout(c(this,H)),$e()&&await Promise.all([c(this,B).start(),c(this,L).start()]),this.isConnected&&I(this,H,setTimeout(()=>p(this,m,ye).call(this),Qe))},Ue=function({is_up:e,nodes:t,batches:n,pauses:o,alerts:i,findings:w,challenge_seconds:l,...h}){let g=at(c(this,L).value??[]),T=g.filter(({proposal:d})=>!d||d.disputed).length,S=t.filter(({node:d})=>d===null).length,_=[...w,...i??[]],$=T+S+o.length+_.length,y=!c(this,B).isKnown&&"This page is out of date."||!c(this,L).isKnown&&"The markets to decide are unknown."||!i&&"Alerts are not connected.",le=e?y||"Nothing needs you.":"",Be=o.some(({what:d})=>d==="exchange"),ce=d=>d===null?"\u2013":`${Ee(d,1)} ms`,ke=h.latency_seconds,_e=h.p50_ms===null?"":ke?`in the last ${k(ke)} s`:"since the leader started",ae=(d,de,oe="")=>s`<div>
        <dt>${d}</dt>
        <dd class="live">${de}</dd>
        ${oe&&s`<dd class="note">${oe}</dd>`}
      </div>`;return s`<h1>
        Trading is ${e?Be?"paused":"up":"down"}.
        ${$?`${$} ${$===1?"thing needs":"things need"} you.`:le}
      </h1>
      ${i?"":s`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${ae("Commands a second",k(h.commands_per_second))} ${ae("Typical answer",ce(h.p50_ms),_e)}
        ${ae("Slowest 1%",ce(h.p99_ms),_e)} ${ae("Open orders",k(h.open_orders))}
      </dl>
      ${_.length||o.length?s`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${_.map(ot)} ${o.map(d=>p(this,m,We).call(this,d))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${g.length?s`<ul>
                ${g.map(d=>p(this,m,He).call(this,d))}
              </ul>`:s`<p class="empty">${c(this,L).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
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
              ${t.map(d=>s`<tr>
                    <td><b>${d.node??d.address}</b></td>
                    <td>${d.role??s`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(d.behind??0)>Xe?"down":""}>
                      ${d.behind===null?"\u2013":k(d.behind)}
                    </td>
                    <td class="far">${ce(d.sync_ms)}</td>
                    <td class="far">${d.disk_free===null?"\u2013":xe(d.disk_free)}</td>
                  </tr>`)}
            </tbody>
          </table>
        </section>
        <section>
          <h2>Settlement batches</h2>
          ${n.length?s`<table class="wide named">
                  <thead>
                    <tr>
                      <th>Batch</th>
                      <th>State</th>
                      <th>Signatures</th>
                      <th>Sealed</th>
                    </tr>
                  </thead>
                  <tbody>
                    ${n.map(({number:d,signatures:de,state:oe,time:Ke})=>s`<tr>
                          <td><b>${k(d)}</b></td>
                          <td>${tt[oe]}</td>
                          <td>${de}</td>
                          <td>${E(Ke)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:s`<p class="empty">${l===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>`},se=function(e,t){let n=async({currentTarget:i})=>{getSelection()?.selectAllChildren(i.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},o=window.isSecureContext?"Copied":"Selected";return s`<p>
      <code>${e}</code>
      <button class="plain link" @click=${n}>${this.copied===e?o:t}</button>
    </p>`},We=function(e){let{what:t,name:n,level:o,command:i}=e,w={exchange:"The exchange",event:n,market:n,account:`Account ${n}`,key:`Key ${n}`},l=me(e);return s`<li class="alarm">
      <b class="down">▲ ${o==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${l&&`${l}: `}${w[t]} ${Ze[o]} ${p(this,m,se).call(this,i,"Copy, to end this")}
      </div>
    </li>`},He=function({id:e,name:t,proposal:n,stake:o,...i}){let w=n?"resolution decide":"resolution propose",l=n&&Ne({...i,id:e,name:t,result:n.price}),h=et[i.stage??""]??s`<b>● No answer</b>`,g=me({...i,name:t}),T=[i.state==="closed"&&i.closes_at&&`closed ${ue(i.closes_at)}`,i.stage==="signed"&&"a result waits for a second person",l&&`proposed ${l}`,n?.final_at&&!n.disputed&&`final at ${ue(n.final_at)}, unless disputed`,ge({...i,proposal:n})&&"this also decides the other answers of the event"],S=($,y)=>p(this,m,se).call(this,`quorumbook ${w} ${e} ${y}`,`Copy, if ${Me(i,$)} is right`),_=i.stage==="signed"?p(this,m,se).call(this,"quorumbook todo","Copy, to see it"):n&&!n.disputed?p(this,m,se).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[S("yes",1),S("no",0)];return s`<li class="alarm">
      ${h}
      <div>
        ${g&&`${g}: `}<a href="/events/${i.event}?market=${e}">${t}</a><br />
        <b>${f(o)} at stake</b><br />
        <small>${T.filter(Boolean).join(" \xB7 ")}</small>
        ${_}
      </div>
    </li>`},v([C()],W.prototype,"trouble",2),v([C()],W.prototype,"copied",2),W=v([N("operator-page")],W);async function st(){let a=[];for(let r of["halted","closed"])for(let e="";e!==null;){let t=await R(`/v1/markets?state=${r}&limit=500${e&&`&cursor=${e}`}`);a.push(...t.data),e=t.next_cursor}return a}var ge=({event_kind:a,proposal:r})=>a!=="independent"&&Number(r?.price)===1;function at(a){let r=new Map(a.filter(ge).map(({event:e})=>[e,0]));for(let{event:e,open_interest:t}of a)r.has(e)&&r.set(e,Math.max(r.get(e),Number(t)));return a.filter(({state:e,stage:t})=>e==="closed"||t!=="paused").filter(({log_name:e,proposal:t})=>e&&!t?.follows_winner).map(e=>({...e,stake:ge(e)?r.get(e.event):Number(e.open_interest)})).sort((e,t)=>t.stake-e.stake)}var ot=({name:a,severity:r,summary:e})=>s`<li class="alarm">
    ${r==="critical"?s`<b class="down">▲ Critical</b>`:s`<b>● Warning</b>`}
    <div>${e}<br /><small>${a}</small></div>
  </li>`;export{W as OperatorPage};
