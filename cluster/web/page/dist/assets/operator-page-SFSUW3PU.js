import{a as Ae}from"./chunk-CRAPT7LI.js";import{a as De}from"./chunk-XZWFM3DE.js";import{B as Se,C as Ce,D as Ee,G as u,Ha as Ve,K as R,L as Me,M as F,N as pe,O as V,P as U,W as E,Xb as Pe,Y as ue,a as s,d as x,e as he,eb as we,f as M,fa as Ne,g as Te,ia as me,n as O,na as xe,qa as j,ra as $e,s as C,ta as N,w as Re}from"./chunk-V7LE6ZEI.js";import{a as _,b as l,c as y,d as q,e as m}from"./chunk-QR4VDYGK.js";var $=(a,r)=>s`<div>
    <dt>${a}</dt>
    <dd>${r}</dd>
  </div>`,W=a=>a.map(r=>s`<p class="note" role="status">${r.charAt(0).toUpperCase()}${r.slice(1)}</p>`),ne=({account:a,wallet:r,name:e})=>s`<span
    >${a?`Account ${a}`:`Wallet ${r.slice(0,10)}\u2026 without an account`}${e&&s` (<bdi>${e}</bdi>)`}</span
  >`;function S(a,r,e){return e.length?s`<h3>${a}</h3>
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
    </div>`:""}function re(a,r,e){let t=o=>s`<button class="plain link" @click=${()=>document.querySelector("operator-support")?.find(o.wallet)}>${ne(o)}</button>`,n=r.map(o=>[e?s`${t(o.owner)} and ${t(o.peer)}`:s`${t(o.peer)} ${o.is_flagged?s`<b class="down">▲ Flagged</b>`:""}`,u(o.volume),`${o.owner_percent}% and ${o.peer_percent}%`,R(o.trades),E(o.last_at)]);return S(a,["Who","Volume","Of each one\u2019s volume","Trades","Last trade"],n)}var Ye=6e4,je={1:"Today",7:"7 days",30:"30 days",365:"Year"},z,D,J,ve,G=class extends De{constructor(){super(...arguments);y(this,J);this.days="7";y(this,z);y(this,D,new N(()=>C(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),l(this,D).start(),q(this,z,setInterval(()=>l(this,D).start(),Ye))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(l(this,z))}render(){let e=t=>{this.days=t,l(this,D).start()};return s`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Daily report</h2>
        ${Pe("revenue-days","Period",je,this.days,e)}
      </div>
      ${l(this,D).show(Ge)}
      <p class="revenue-files">
        ${this.button("Days as CSV",()=>m(this,J,ve).call(this,"days"))}
        ${this.button("Markets as CSV",()=>m(this,J,ve).call(this,"markets"))}
      </p>
      ${this.alert()}
    </section>`}};z=new WeakMap,D=new WeakMap,J=new WeakSet,ve=async function(e){let t=`days=${this.days}&table=${e}&decimal_comma=${Ce(.5).includes(",")}`,{csv:n}=await C(`/v1/operator/revenue/csv?${t}`);Ae(`report-${e}-${new Date(Te()).toISOString().slice(0,10)}.csv`,[n])},_([M()],G.prototype,"days",2),G=_([x("operator-revenue")],G);function Ge({total:a,days:r,markets:e,rewards:t,flagged:n,notes:o}){if(!r.length)return s`<p class="empty">Nothing happened in this period.</p>`;let[i,g]=[a.maker!==null,a.gas_eth!==null],p=["Volume","Net",...i?["Maker"]:[]],k=({volume:f,net:h,maker:T})=>[u(f),s`<b>${u(h)}</b>`,...T===null?[]:[Le(T)]],d=r.map(({day:f,figures:h})=>[f,...k(h),...[h.deposits,h.withdrawals].map(T=>u(T)),...[h.new_users,h.returning_users].map(T=>R(T)),...g?[h.gas_eth]:[]]),b=e.map(({name:f,event_name:h,figures:T})=>[s`${f}${f.includes(h)?"":s`<small>${h}</small>`}`,...k(T),R(T.users),...[T.fees,T.rebates].map(le=>u(le))]),v=["Deposits","Withdrawals","New users","Returning",...g?["Gas, ETH"]:[]];return s`<dl class="totals">
      ${$("Volume, at face value",u(a.volume))} ${$("Fees after rebates",F(a.net))}
      ${$("Rebates",F(a.rebates))} ${t===null?"":$("Cost of rewards",F(t))}
      ${g?$("Gas",`${a.gas_eth} ETH`):""}
      ${i?$("Market maker, realized",Le(a.maker)):""}
      ${$("Deposits",u(a.deposits))} ${$("Withdrawals",u(a.withdrawals))}
      ${$("New users",R(a.new_users))} ${$("Returning users",R(a.returning_users))}
    </dl>
    ${W(o)} ${re("Wallets that mostly trade with each other",n,!0)}
    ${S("By day",["Day (UTC)",...p,...v],d)}
    ${S("Top markets",["Market",...p,"Users","Fees","Rebates"],b)}`}var Le=a=>s`<span class=${pe(a).tone}>${pe(a).text}</span>`;var ze={free:"Free",in_orders:"In orders",in_positions:"In positions",on_its_way_in:"On its way in",on_its_way_out:"On its way out",total:"Total"},Z,A,L,fe,Ie,P=class extends O{constructor(){super(...arguments);y(this,L);this.wallet="";this.order="";this.searches=0;y(this,Z,"");y(this,A,new N(()=>C(`/v1/operator/users?text=${encodeURIComponent(l(this,Z))}`)))}async find(e){this.querySelector("input").value=q(this,Z,e),[this.wallet,this.order,l(this,A).value]=["","",void 0];let t=++this.searches;this.scrollIntoView({block:"nearest"}),await l(this,A).start();let n=l(this,A).current()?.data??[];n.length===1&&t===this.searches&&m(this,L,fe).call(this,n[0])}render(){return s`<section aria-labelledby="support-title">
      <h2 id="support-title">Support</h2>
      <form class="support-search" @submit=${t=>{t.preventDefault(),this.find(this.querySelector("input").value.trim())}}>
        <label>Name, wallet, account, order or transaction hash<input type="text" required maxlength="100" /></label>
        <button class="main">Find</button>
      </form>
      ${this.searches?l(this,A).show(t=>m(this,L,Ie).call(this,t),1):""}
      ${this.order&&we(this.order,s`<support-order .order=${this.order}></support-order>`)}
      ${this.wallet&&we(this.wallet,s`<support-user
            .wallet=${this.wallet}
            @open-order=${({detail:t})=>this.order=t}
          ></support-user>`)}
    </section>`}};Z=new WeakMap,A=new WeakMap,L=new WeakSet,fe=function({user:e,order_id:t}){[this.wallet,this.order]=[e.wallet,t??""]},Ie=function({data:e,notes:t}){let n=({by:o,order_id:i,detail:g})=>g??(i?`placed order ${i}`:`found by ${o}`);return s`<ul class="support-matches" aria-label="Matches">
        ${e.map(o=>s`<li>
              <button class="plain link" @click=${()=>m(this,L,fe).call(this,o)}>${ne(o.user)}</button>:
              ${n(o)}
            </li>`)}
      </ul>
      ${W(e.length||t.length?t:["Nobody was found."])}`},_([M()],P.prototype,"wallet",2),_([M()],P.prototype,"order",2),_([M()],P.prototype,"searches",2),P=_([x("operator-support")],P);var ee,ie,qe,Q=class extends O{constructor(){super(...arguments);y(this,ie);this.wallet="";y(this,ee,new N(()=>C(`/v1/operator/users/${this.wallet}`)))}connectedCallback(){super.connectedCallback(),l(this,ee).start()}render(){return l(this,ee).show(e=>m(this,ie,qe).call(this,e))}};ee=new WeakMap,ie=new WeakSet,qe=function({user:e,funds:t,in_wallet:n,...o}){let i=o.transfers.map(({what:d,amount:b,stage:v,transaction:f,payable_at:h})=>[d,u(b),h&&v==="queued"?`queued until ${E(h)}`:v,f?s`<code>${f}</code>`:"\u2013"]),g=o.orders.map(({order:d,title:b})=>[s`<button
        class="plain link"
        @click=${()=>this.dispatchEvent(new CustomEvent("open-order",{detail:d.order_id}))}
      >
        ${b}
      </button>`,E(d.placed_at),Oe(d),d.price?U(d.price):"\u2013",V(d.filled),d.state]),p=o.positions.map(({title:d,yes:b,no:v,cost:f,value:h})=>[d,V(b),V(v),u(f),u(h)]),k=(d,b)=>S(d,["Market","Time","What","Amount","Cash afterwards"],b.map(v=>[v.title??"\u2013",E(v.time),v.what,u(v.amount),u(v.cash)]));return s`<h3>${ne(e)}</h3>
      <p><code>${e.wallet}</code></p>
      <dl class="totals">${Object.entries(ze).map(([d,b])=>$(b,u(t[d])))}</dl>
      ${Number(n)?s`<p><b>${u(n)} are in the user’s own wallet.</b> They trade only after a deposit.</p>`:""}
      ${W(o.notes)}
      ${S("Deposits and withdrawals",["What","Amount","Stage","Transaction"],i)}
      ${S("Positions",["Market","YES","NO","Cost","Worth"],p)}
      ${k("Newest payouts",o.payouts)} ${k("Newest changes of the cash",o.changes)}
      ${S("Newest orders",["Market","Placed","What","Limit","Filled","State"],g)}
      ${re("Counterparties",o.counterparties,!1)}`},_([he({attribute:!1})],Q.prototype,"wallet",2),Q=_([x("support-user")],Q);var te,X=class extends O{constructor(){super(...arguments);this.order="";y(this,te,new N(()=>C(`/v1/operator/orders/${this.order}`)))}connectedCallback(){super.connectedCallback(),l(this,te).start().then(()=>this.scrollIntoView({block:"nearest"}))}render(){return l(this,te).show(Je)}};te=new WeakMap,_([he({attribute:!1})],X.prototype,"order",2),X=_([x("support-order")],X);var Oe=({side:a,outcome:r})=>a&&r?`${a} ${r.toUpperCase()}`:"\u2013";function Je({order:a,title:r,fills:e,book:t,notes:n}){let o=e.map(p=>[E(p.time),U(p.price),V(p.shares),F(p.fee),p.liquidity]),i=(p,k)=>k.map(([d,b])=>[p,U(d),V(b)]),g=t?[...i("For sale",t.asks).reverse(),...i("Bid",t.bids)]:[];return s`<h3>Order ${a.order_id}: ${Oe(a)} in ${r}</h3>
    <dl class="totals">
      ${$("Limit",a.price?U(a.price):"Unknown")}
      ${$("Average price",a.average_price?U(a.average_price):"\u2013")}
      ${$("Shares filled",V(a.filled))} ${$("Placed",E(a.placed_at))}
      ${$("State",a.reason?.replaceAll("_"," ")??a.state)}
    </dl>
    ${W(t&&!g.length?[...n,"the book was empty"]:n)}
    ${S("Fills",["Time","Price","Shares","Fee","As"],o)}
    ${S(`The book of ${t?.outcome.toUpperCase()} at that moment`,["Side","Price","Shares"],g)}`}var Qe=5e3,Xe=1e3,Ze={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},et={signed:s`<b>● Signed</b>`,proposed:s`<span>○ Proposed</span>`,out:s`<span>○ Out</span>`,disputed:s`<b class="down">▲ Disputed</b>`},tt={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},B,K,I,Y,w,Fe,ye,Ue,se,We,He,H=class extends O{constructor(){super(...arguments);y(this,w);this.trouble="";this.copied="";y(this,B);y(this,K,new N(()=>C("/v1/operator")));y(this,I,new N(st));y(this,Y,()=>{m(this,w,Fe).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",l(this,Y)),l(this,Y).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(l(this,B)),removeEventListener("hashchange",l(this,Y))}render(){if(Ve("Operator"),!j.session)return s`<h1>Operator</h1>`;if(!$e())return s`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>
        <p>
          With a key that has the role reader, run
          <code>quorumbook --as KEY web login --url ${location.origin}</code> anywhere.
        </p>`;let e=!1,t=l(this,K).show(o=>(e=!0,m(this,w,Ue).call(this,o))),n=s`<operator-support></operator-support><operator-revenue></operator-revenue>`;return s`${e?"":s`<h1>Operator</h1>`}${t}${j.status?.history?n:""}`}};B=new WeakMap,K=new WeakMap,I=new WeakMap,Y=new WeakMap,w=new WeakSet,Fe=async function(){await j.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(history.state,"",location.pathname),await Re("/v1/operator/login",{token:e}).then(t=>j.enter(t)).catch(t=>this.trouble=Se(t))),await m(this,w,ye).call(this)},ye=async function(){clearTimeout(l(this,B)),$e()&&await Promise.all([l(this,K).start(),l(this,I).start()]),this.isConnected&&q(this,B,setTimeout(()=>m(this,w,ye).call(this),Qe))},Ue=function({is_up:e,nodes:t,batches:n,pauses:o,alerts:i,findings:g,challenge_seconds:p,...k}){let d=at(l(this,I).value??[]),b=d.filter(({proposal:c})=>!c||c.disputed).length,v=t.filter(({node:c})=>c===null).length,f=[...g,...i??[]],h=b+v+o.length+f.length,T=!l(this,K).isKnown&&"This page is out of date."||!l(this,I).isKnown&&"The markets to decide are unknown."||!i&&"Alerts are not connected.",le=e?T||"Nothing needs you.":"",Be=o.some(({what:c})=>c==="exchange"),ce=c=>c===null?"\u2013":`${Ee(c,1)} ms`,ke=k.latency_seconds,_e=k.p50_ms===null?"":ke?`in the last ${R(ke)} s`:"since the leader started",ae=(c,de,oe="")=>s`<div>
        <dt>${c}</dt>
        <dd class="live">${de}</dd>
        ${oe&&s`<dd class="note">${oe}</dd>`}
      </div>`;return s`<h1>
        Trading is ${e?Be?"paused":"up":"down"}.
        ${h?`${h} ${h===1?"thing needs":"things need"} you.`:le}
      </h1>
      ${i?"":s`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${ae("Commands a second",R(k.commands_per_second))} ${ae("Typical answer",ce(k.p50_ms),_e)}
        ${ae("Slowest 1%",ce(k.p99_ms),_e)} ${ae("Open orders",R(k.open_orders))}
      </dl>
      ${f.length||o.length?s`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${f.map(ot)} ${o.map(c=>m(this,w,We).call(this,c))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${d.length?s`<ul>
                ${d.map(c=>m(this,w,He).call(this,c))}
              </ul>`:s`<p class="empty">${l(this,I).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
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
              ${t.map(c=>s`<tr>
                    <td><b>${c.node??c.address}</b></td>
                    <td>${c.role??s`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(c.behind??0)>Xe?"down":""}>
                      ${c.behind===null?"\u2013":R(c.behind)}
                    </td>
                    <td class="far">${ce(c.sync_ms)}</td>
                    <td class="far">${c.disk_free===null?"\u2013":Me(c.disk_free)}</td>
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
                    ${n.map(({number:c,signatures:de,state:oe,time:Ke})=>s`<tr>
                          <td><b>${R(c)}</b></td>
                          <td>${tt[oe]}</td>
                          <td>${de}</td>
                          <td>${E(Ke)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:s`<p class="empty">${p===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>`},se=function(e,t){let n=async({currentTarget:i})=>{getSelection()?.selectAllChildren(i.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},o=window.isSecureContext?"Copied":"Selected";return s`<p>
      <code>${e}</code>
      <button class="plain link" @click=${n}>${this.copied===e?o:t}</button>
    </p>`},We=function(e){let{what:t,name:n,level:o,command:i}=e,g={exchange:"The exchange",event:n,market:n,account:`Account ${n}`,key:`Key ${n}`},p=me(e);return s`<li class="alarm">
      <b class="down">▲ ${o==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${p&&`${p}: `}${g[t]} ${Ze[o]} ${m(this,w,se).call(this,i,"Copy, to end this")}
      </div>
    </li>`},He=function({id:e,name:t,proposal:n,stake:o,...i}){let g=n?"resolution decide":"resolution propose",p=n&&xe({...i,id:e,name:t,result:n.price}),k=et[i.stage??""]??s`<b>● No answer</b>`,d=me({...i,name:t}),b=[i.state==="closed"&&i.closes_at&&`closed ${ue(i.closes_at)}`,i.stage==="signed"&&"a result waits for a second person",p&&`proposed ${p}`,n?.final_at&&!n.disputed&&`final at ${ue(n.final_at)}, unless disputed`,ge({...i,proposal:n})&&"this also decides the other answers of the event"],v=(h,T)=>m(this,w,se).call(this,`quorumbook ${g} ${e} ${T}`,`Copy, if ${Ne(i,h)} is right`),f=i.stage==="signed"?m(this,w,se).call(this,"quorumbook todo","Copy, to see it"):n&&!n.disputed?m(this,w,se).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[v("yes",1),v("no",0)];return s`<li class="alarm">
      ${k}
      <div>
        ${d&&`${d}: `}<a href="/events/${i.event}?market=${e}">${t}</a><br />
        <b>${u(o)} at stake</b><br />
        <small>${b.filter(Boolean).join(" \xB7 ")}</small>
        ${f}
      </div>
    </li>`},_([M()],H.prototype,"trouble",2),_([M()],H.prototype,"copied",2),H=_([x("operator-page")],H);async function st(){let a=[];for(let r of["halted","closed"])for(let e="";e!==null;){let t=await C(`/v1/markets?state=${r}&limit=500${e&&`&cursor=${e}`}`);a.push(...t.data),e=t.next_cursor}return a}var ge=({event_kind:a,proposal:r})=>a!=="independent"&&Number(r?.price)===1;function at(a){let r=new Map(a.filter(ge).map(({event:e})=>[e,0]));for(let{event:e,open_interest:t}of a)r.has(e)&&r.set(e,Math.max(r.get(e),Number(t)));return a.filter(({state:e,stage:t})=>e==="closed"||t!=="paused").filter(({log_name:e,proposal:t})=>e&&!t?.follows_winner).map(e=>({...e,stake:ge(e)?r.get(e.event):Number(e.open_interest)})).sort((e,t)=>t.stake-e.stake)}var ot=({name:a,severity:r,summary:e})=>s`<li class="alarm">
    ${r==="critical"?s`<b class="down">▲ Critical</b>`:s`<b>● Warning</b>`}
    <div>${e}<br /><small>${a}</small></div>
  </li>`;export{H as OperatorPage};
