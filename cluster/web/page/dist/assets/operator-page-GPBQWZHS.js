import{A as ae,Ca as de,D as w,F as $,G as ie,H as V,I as j,Ib as ce,J as z,R as re,T as G,a as t,aa as oe,d as B,ea as J,f as E,ia as le,ma as T,n as F,oa as x,s as N,v as se,y as ne}from"./chunk-ETPKJ6YW.js";import{a as f,b as l,c as p,d as I,e as m}from"./chunk-T3U6CBFE.js";var ye=6e4,ke={1:"Today",7:"7 days",30:"30 days",365:"Year"},A,g,D=class extends F{constructor(){super(...arguments);this.days="7";p(this,A);p(this,g,new x(()=>N(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),l(this,g).start(),I(this,A,setInterval(()=>l(this,g).start(),ye))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(l(this,A))}render(){let e=s=>{this.days=s,l(this,g).start()};return t`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Revenue</h2>
        ${ce("revenue-days","Period",ke,this.days,e)}
      </div>
      ${l(this,g).show(we)}
    </section>`}};A=new WeakMap,g=new WeakMap,f([E()],D.prototype,"days",2),D=f([B("operator-revenue")],D);function we({total:r,days:o,markets:e,rewards:s}){if(!o.length&&!Number(s))return t`<p class="empty">Nothing was traded in this period.</p>`;let n=r.maker!==null,i=(u,h)=>t`<div>
      <dt>${u}</dt>
      <dd>${h}</dd>
    </div>`,c=e.map(({name:u,event_name:h,figures:v})=>[t`${u}${h===u?"":t`<small>${h}</small>`}`,v]),b=o.map(({day:u,figures:h})=>[u,h]);return t`<dl class="totals">
      ${i("Fees after rebates",V(r.net))} ${i("Rebates",V(r.rebates))}
      ${s===null?"":i("Cost of rewards",V(s))}
      ${n?i("Market maker, realized",ue(r.maker)):""}
      ${i("Shares traded",z(r.shares))} ${i("Active users",$(r.users))}
    </dl>
    ${he("By day","Day (UTC)",b,n)} ${he("Top markets","Market",c,n)}`}var ue=r=>t`<span class=${j(r).tone}>${j(r).text}</span>`;function he(r,o,e,s){return t`<h3>${r}</h3>
    <div class="revenue-table" role="region" aria-label=${r} tabindex="0">
      <table class="wide">
        <thead>
          <tr>
            <th>${o}</th>
            <th>Net</th>
            ${s?t`<th>Maker</th>`:""}
            <th>Shares</th>
            <th>Users</th>
            <th>Fees</th>
            <th>Rebates</th>
          </tr>
        </thead>
        <tbody>
          ${e.map(([n,i])=>t`<tr>
                <td>${n}</td>
                <td><b>${w(i.net)}</b></td>
                ${i.maker===null?"":t`<td>${ue(i.maker)}</td>`}
                <td>${z(i.shares)}</td>
                <td>${$(i.users)}</td>
                <td>${w(i.fees)}</td>
                <td>${w(i.rebates)}</td>
              </tr>`)}
        </tbody>
      </table>
    </div>`}var Te=5e3,_e=1e3,Re={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},Se={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},R,S,y,C,d,Q,me,X,pe,H,$e,be,_=class extends F{constructor(){super(...arguments);p(this,d);this.trouble="";this.copied="";p(this,R);p(this,S,new x(()=>N("/v1/operator")));p(this,y,new x(Ce));p(this,C,()=>{m(this,d,me).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",l(this,C)),l(this,C).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(l(this,R)),removeEventListener("hashchange",l(this,C))}render(){if(de("Operator"),!T.session)return t`<h1>Operator</h1>`;if(!l(this,d,Q))return t`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>`;let e=!1,s=l(this,S).show(n=>(e=!0,m(this,d,pe).call(this,n)));return t`${e?"":t`<h1>Operator</h1>`}${s}`}};R=new WeakMap,S=new WeakMap,y=new WeakMap,C=new WeakMap,d=new WeakSet,Q=function(){return!!T.session?.scopes.includes("operator")},me=async function(){await T.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(history.state,"",location.pathname),await se("/v1/operator/login",{token:e}).then(s=>T.enter(s)).catch(s=>this.trouble=ne(s))),await m(this,d,X).call(this)},X=async function(){clearTimeout(l(this,R)),l(this,d,Q)&&await Promise.all([l(this,S).start(),l(this,y).start()]),this.isConnected&&I(this,R,setTimeout(()=>m(this,d,X).call(this),Te))},pe=function({is_up:e,nodes:s,batches:n,pauses:i,alerts:c,findings:b,challenge_seconds:u,...h}){let v=Me(l(this,y).value??[]),P=v.filter(({proposal:a})=>!a||a.disputed).length,K=s.filter(({node:a})=>a===null).length,k=[...b,...c??[]],M=P+K+i.length+k.length,Y=!l(this,S).isKnown&&"This page is out of date."||!l(this,y).isKnown&&"The markets to decide are unknown."||!c&&"Alerts are not connected.",q=e?Y||"Nothing needs you.":"",ve=i.some(({what:a})=>a==="exchange"),U=a=>a===null?"\u2013":`${ae(a,1)} ms`,ee=h.latency_seconds,te=h.p50_ms===null?"":ee?`in the last ${$(ee)} s`:"since the leader started",L=(a,W,O="")=>t`<div>
        <dt>${a}</dt>
        <dd class="live">${W}</dd>
        ${O&&t`<dd class="note">${O}</dd>`}
      </div>`;return t`<h1>
        Trading is ${e?ve?"paused":"up":"down"}.
        ${M?`${M} ${M===1?"thing needs":"things need"} you.`:q}
      </h1>
      ${c?"":t`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${L("Commands a second",$(h.commands_per_second))} ${L("Typical answer",U(h.p50_ms),te)}
        ${L("Slowest 1%",U(h.p99_ms),te)} ${L("Open orders",$(h.open_orders))}
      </dl>
      ${k.length||i.length?t`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${k.map(Ee)} ${i.map(a=>m(this,d,$e).call(this,a))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${v.length?t`<ul>
                ${v.map(a=>m(this,d,be).call(this,a,!!(a.challenge_seconds??u)))}
              </ul>`:t`<p class="empty">${l(this,y).isKnown?"No market waits for a decision.":"Unknown."}</p>`}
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
              ${s.map(a=>t`<tr>
                    <td><b>${a.node??a.address}</b></td>
                    <td>${a.role??t`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(a.behind??0)>_e?"down":""}>
                      ${a.behind===null?"\u2013":$(a.behind)}
                    </td>
                    <td class="far">${U(a.sync_ms)}</td>
                    <td class="far">${a.disk_free===null?"\u2013":ie(a.disk_free)}</td>
                  </tr>`)}
            </tbody>
          </table>
        </section>
        <section>
          <h2>Settlement batches</h2>
          ${n.length?t`<table class="wide named">
                  <thead>
                    <tr>
                      <th>Batch</th>
                      <th>State</th>
                      <th>Signatures</th>
                      <th>Sealed</th>
                    </tr>
                  </thead>
                  <tbody>
                    ${n.map(({number:a,signatures:W,state:O,time:fe})=>t`<tr>
                          <td><b>${$(a)}</b></td>
                          <td>${Se[O]}</td>
                          <td>${W}</td>
                          <td>${re(fe)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:t`<p class="empty">${u===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>
      ${T.status?.history?t`<operator-revenue></operator-revenue>`:""}`},H=function(e,s){let n=async({currentTarget:c})=>{getSelection()?.selectAllChildren(c.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},i=window.isSecureContext?"Copied":"Selected";return t`<p>
      <code>${e}</code>
      <button class="plain link" @click=${n}>${this.copied===e?i:s}</button>
    </p>`},$e=function(e){let{what:s,name:n,level:i,command:c}=e,b={exchange:"The exchange",event:n,market:n,account:`Account ${n}`,key:`Key ${n}`},u=J(e);return t`<li class="alarm">
      <b class="down">▲ ${i==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${u&&`${u}: `}${b[s]} ${Re[i]} ${m(this,d,H).call(this,c,"Copy, to end this")}
      </div>
    </li>`},be=function({id:e,name:s,proposal:n,stake:i,...c},b){let u=n?"resolution decide":b?"resolution propose":"market resolve",h=n&&le({...c,id:e,name:s,result:n.price}),v=n?n.disputed?t`<b class="down">▲ Disputed</b>`:t`<span>○ Proposed</span>`:t`<b>● No answer</b>`,P=J({...c,name:s}),K=[c.closes_at&&`closed ${G(c.closes_at)}`,h&&`proposed ${h}`,n?.final_at&&!n.disputed&&`final at ${G(n.final_at)}, unless disputed`,Z({...c,proposal:n})&&"this also decides the other answers of the event"],k=(Y,q)=>m(this,d,H).call(this,`quorumbook ${u} ${e} ${q}`,`Copy, if ${oe(c,Y)} is right`),M=n&&!n.disputed;return t`<li class="alarm">
      ${v}
      <div>
        ${P&&`${P}: `}<a href="/events/${c.event}?market=${e}">${s}</a><br />
        <b>${w(i)} at stake</b><br />
        <small>${K.filter(Boolean).join(" \xB7 ")}</small>
        ${M?m(this,d,H).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[k("yes",1),k("no",0)]}
      </div>
    </li>`},f([E()],_.prototype,"trouble",2),f([E()],_.prototype,"copied",2),_=f([B("operator-page")],_);async function Ce(){let r=[];for(let o="";o!==null;){let e=await N(`/v1/markets?state=closed&limit=500${o&&`&cursor=${o}`}`);r.push(...e.data),o=e.next_cursor}return r}var Z=({event_kind:r,proposal:o})=>r!=="independent"&&Number(o?.price)===1;function Me(r){let o=new Map(r.filter(Z).map(({event:e})=>[e,0]));for(let{event:e,open_interest:s}of r)o.has(e)&&o.set(e,Math.max(o.get(e),Number(s)));return r.filter(({event:e,proposal:s})=>s||!o.has(e)).map(e=>({...e,stake:Z(e)?o.get(e.event):Number(e.open_interest)})).sort((e,s)=>s.stake-e.stake)}var Ee=({name:r,severity:o,summary:e})=>t`<li class="alarm">
    ${o==="critical"?t`<b class="down">▲ Critical</b>`:t`<b>● Warning</b>`}
    <div>${e}<br /><small>${r}</small></div>
  </li>`;export{_ as OperatorPage};
