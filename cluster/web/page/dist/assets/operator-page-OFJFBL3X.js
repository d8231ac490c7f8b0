import{C as w,E as $,F as ae,G as V,H as j,I as z,M as re,O as G,T as oe,W as J,Ya as de,Z as le,a as t,ab as ce,ba as T,d as B,da as x,f as E,m as F,r as N,u as se,x as ne,z as ie}from"./chunk-BE23VP62.js";import{a as f,b as l,c as p,d as O,e as m}from"./chunk-L5WODPR3.js";var ye=6e4,ke={1:"Today",7:"7 days",30:"30 days",365:"Year"},A,g,D=class extends F{constructor(){super(...arguments);this.days="7";p(this,A);p(this,g,new x(()=>N(`/v1/operator/revenue?days=${this.days}`)))}connectedCallback(){super.connectedCallback(),l(this,g).start(),O(this,A,setInterval(()=>l(this,g).start(),ye))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(l(this,A))}render(){let e=s=>{this.days=s,l(this,g).start()};return t`<section aria-labelledby="revenue-title">
      <div class="revenue-head">
        <h2 id="revenue-title">Revenue</h2>
        ${ce("revenue-days","Period",ke,this.days,e)}
      </div>
      ${l(this,g).show(we)}
    </section>`}};A=new WeakMap,g=new WeakMap,f([E()],D.prototype,"days",2),D=f([B("operator-revenue")],D);function we({total:r,days:o,markets:e,rewards:s}){if(!o.length&&!Number(s))return t`<p class="empty">Nothing was traded in this period.</p>`;let i=r.maker!==null,a=(u,h)=>t`<div>
      <dt>${u}</dt>
      <dd>${h}</dd>
    </div>`,c=e.map(({name:u,event_name:h,figures:v})=>[t`${u}${h===u?"":t`<small>${h}</small>`}`,v]),b=o.map(({day:u,figures:h})=>[u,h]);return t`<dl class="totals">
      ${a("Fees after rebates",V(r.net))} ${a("Rebates",V(r.rebates))}
      ${s===null?"":a("Cost of rewards",V(s))}
      ${i?a("Market maker, realized",ue(r.maker)):""}
      ${a("Shares traded",z(r.shares))} ${a("Active users",$(r.users))}
    </dl>
    ${he("By day","Day (UTC)",b,i)} ${he("Top markets","Market",c,i)}`}var ue=r=>t`<span class=${j(r).tone}>${j(r).text}</span>`;function he(r,o,e,s){return t`<h3>${r}</h3>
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
          ${e.map(([i,a])=>t`<tr>
                <td>${i}</td>
                <td><b>${w(a.net)}</b></td>
                ${a.maker===null?"":t`<td>${ue(a.maker)}</td>`}
                <td>${z(a.shares)}</td>
                <td>${$(a.users)}</td>
                <td>${w(a.fees)}</td>
                <td>${w(a.rebates)}</td>
              </tr>`)}
        </tbody>
      </table>
    </div>`}var Te=5e3,_e=1e3,Re={post_only:"takes only orders that rest in the book",cancel_only:"takes only cancels",halted:"takes nothing",stopped:"was stopped by a kill switch"},Se={sealed:"Waits for signatures or the chain",posted:"On the chain",safe:"Safe, not final"},R,S,y,C,d,Q,me,X,pe,K,$e,be,_=class extends F{constructor(){super(...arguments);p(this,d);this.trouble="";this.copied="";p(this,R);p(this,S,new x(()=>N("/v1/operator")));p(this,y,new x(Ce));p(this,C,()=>{m(this,d,me).call(this)})}connectedCallback(){super.connectedCallback(),addEventListener("hashchange",l(this,C)),l(this,C).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(l(this,R)),removeEventListener("hashchange",l(this,C))}render(){return de("Operator"),T.session?l(this,d,Q)?l(this,S).show(e=>m(this,d,pe).call(this,e)):t`<h1>Operator</h1>
        <p role="alert">${this.trouble}</p>
        <p>Run <code>quorumbook web login</code> on the exchange’s machine, and open the address that it prints.</p>`:t`<h1>Operator</h1>`}};R=new WeakMap,S=new WeakMap,y=new WeakMap,C=new WeakMap,d=new WeakSet,Q=function(){return!!T.session?.scopes.includes("operator")},me=async function(){await T.loadSession().catch(()=>{});let e=location.hash.slice(1);e&&(history.replaceState(null,"",location.pathname),await se("/v1/operator/login",{token:e}).then(s=>T.enter(s)).catch(s=>this.trouble=ne(s))),await m(this,d,X).call(this)},X=async function(){clearTimeout(l(this,R)),l(this,d,Q)&&await Promise.all([l(this,S).start(),l(this,y).start()]),this.isConnected&&O(this,R,setTimeout(()=>m(this,d,X).call(this),Te))},pe=function({is_up:e,nodes:s,batches:i,pauses:a,alerts:c,findings:b,challenge_seconds:u,...h}){let v=Me(l(this,y).value??[]),P=v.filter(({proposal:n})=>!n||n.disputed).length,Y=s.filter(({node:n})=>n===null).length,k=[...b,...c??[]],M=P+Y+a.length+k.length,q=!l(this,S).isKnown&&"This page is out of date."||!l(this,y).isKnown&&"The markets to decide are unknown."||!c&&"Alerts are not connected.",H=e?q||"Nothing needs you.":"",ve=a.some(({what:n})=>n==="exchange"),U=n=>n===null?"\u2013":`${ie(n,1)} ms`,ee=h.latency_seconds,te=h.p50_ms===null?"":ee?`in the last ${$(ee)} s`:"since the leader started",L=(n,W,I="")=>t`<div>
        <dt>${n}</dt>
        <dd class="live">${W}</dd>
        ${I&&t`<dd class="note">${I}</dd>`}
      </div>`;return t`<h1>
        Trading is ${e?ve?"paused":"up":"down"}.
        ${M?`${M} ${M===1?"thing needs":"things need"} you.`:H}
      </h1>
      ${c?"":t`<p>
              Alerts about disks, backups and the other programs are missing here until <code>prometheus</code> is set
              in <code>web.toml</code>.
            </p>`}
      <dl class="totals">
        ${L("Commands a second",$(h.commands_per_second))} ${L("Typical answer",U(h.p50_ms),te)}
        ${L("Slowest 1%",U(h.p99_ms),te)} ${L("Open orders",$(h.open_orders))}
      </dl>
      ${k.length||a.length?t`<section>
              <h2>Alerts and pauses</h2>
              <ul>
                ${k.map(Ee)} ${a.map(n=>m(this,d,$e).call(this,n))}
              </ul>
            </section>`:""}
      <section>
        <h2>Markets to decide</h2>
        ${v.length?t`<ul>
                ${v.map(n=>m(this,d,be).call(this,n,!!(n.challenge_seconds??u)))}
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
              ${s.map(n=>t`<tr>
                    <td><b>${n.node??n.address}</b></td>
                    <td>${n.role??t`<span class="down">▲ No answer</span>`}</td>
                    <td class=${(n.behind??0)>_e?"down":""}>
                      ${n.behind===null?"\u2013":$(n.behind)}
                    </td>
                    <td class="far">${U(n.sync_ms)}</td>
                    <td class="far">${n.disk_free===null?"\u2013":ae(n.disk_free)}</td>
                  </tr>`)}
            </tbody>
          </table>
        </section>
        <section>
          <h2>Settlement batches</h2>
          ${i.length?t`<table class="wide named">
                  <thead>
                    <tr>
                      <th>Batch</th>
                      <th>State</th>
                      <th>Signatures</th>
                      <th>Sealed</th>
                    </tr>
                  </thead>
                  <tbody>
                    ${i.map(({number:n,signatures:W,state:I,time:fe})=>t`<tr>
                          <td><b>${$(n)}</b></td>
                          <td>${Se[I]}</td>
                          <td>${W}</td>
                          <td>${re(fe)}</td>
                        </tr>`)}
                  </tbody>
                </table>`:t`<p class="empty">${u===null?"Unknown.":"All batches are final."}</p>`}
        </section>
      </div>
      ${T.status?.history?t`<operator-revenue></operator-revenue>`:""}`},K=function(e,s){let i=async({currentTarget:c})=>{getSelection()?.selectAllChildren(c.previousElementSibling),await navigator.clipboard?.writeText(e),this.copied=e},a=window.isSecureContext?"Copied":"Selected";return t`<p>
      <code>${e}</code>
      <button class="plain link" @click=${i}>${this.copied===e?a:s}</button>
    </p>`},$e=function(e){let{what:s,name:i,level:a,command:c}=e,b={exchange:"The exchange",event:i,market:i,account:`Account ${i}`,key:`Key ${i}`},u=J(e);return t`<li class="alarm">
      <b class="down">▲ ${a==="stopped"?"Stopped":"Paused"}</b>
      <div>
        ${u&&`${u}: `}${b[s]} ${Re[a]} ${m(this,d,K).call(this,c,"Copy, to end this")}
      </div>
    </li>`},be=function({id:e,name:s,proposal:i,stake:a,...c},b){let u=i?"resolution decide":b?"resolution propose":"market resolve",h=i&&le({...c,id:e,name:s,result:i.price}),v=i?i.disputed?t`<b class="down">▲ Disputed</b>`:t`<span>○ Proposed</span>`:t`<b>● No answer</b>`,P=J({...c,name:s}),Y=[c.closes_at&&`closed ${G(c.closes_at)}`,h&&`proposed ${h}`,i?.final_at&&!i.disputed&&`final at ${G(i.final_at)}, unless disputed`,Z({...c,proposal:i})&&"this also decides the other answers of the event"],k=(q,H)=>m(this,d,K).call(this,`quorumbook ${u} ${e} ${H}`,`Copy, if ${oe(c,q)} is right`),M=i&&!i.disputed;return t`<li class="alarm">
      ${v}
      <div>
        ${P&&`${P}: `}<a href="/events/${c.event}?market=${e}">${s}</a><br />
        <b>${w(a)} at stake</b><br />
        <small>${Y.filter(Boolean).join(" \xB7 ")}</small>
        ${M?m(this,d,K).call(this,`quorumbook resolution dispute ${e}`,"Copy, if this is wrong"):[k("yes",1),k("no",0)]}
      </div>
    </li>`},f([E()],_.prototype,"trouble",2),f([E()],_.prototype,"copied",2),_=f([B("operator-page")],_);async function Ce(){let r=[];for(let o="";o!==null;){let e=await N(`/v1/markets?state=closed&limit=500${o&&`&cursor=${o}`}`);r.push(...e.data),o=e.next_cursor}return r}var Z=({event_kind:r,proposal:o})=>r!=="independent"&&Number(o?.price)===1;function Me(r){let o=new Map(r.filter(Z).map(({event:e})=>[e,0]));for(let{event:e,open_interest:s}of r)o.has(e)&&o.set(e,Math.max(o.get(e),Number(s)));return r.filter(({event:e,proposal:s})=>s||!o.has(e)).map(e=>({...e,stake:Z(e)?o.get(e.event):Number(e.open_interest)})).sort((e,s)=>s.stake-e.stake)}var Ee=({name:r,severity:o,summary:e})=>t`<li class="alarm">
    ${o==="critical"?t`<b class="down">▲ Critical</b>`:t`<b>● Warning</b>`}
    <div>${e}<br /><small>${r}</small></div>
  </li>`;export{_ as OperatorPage};
