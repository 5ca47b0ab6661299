# To add thresholds, change the id and load this file as your own questionnaire.
id: ecei
title:
  es: Indicadores europeos de gestión de clusters (ECEI)
  en: European cluster management indicators (ECEI)
description:
  es: >-
    Cubre 29 de los 31 indicadores de la European Cluster Excellence Initiative, cuyo sello administra EUCLES. Los temas siguen a
    Młodzianowski (2023), doi 10.2478/fman-2023-0002. La redacción y los cálculos son de Hito, no son oficiales y no tienen umbrales.
  en: >-
    Covers 29 of the 31 indicators of the European Cluster Excellence Initiative, whose label is run by EUCLES. The topics follow
    Młodzianowski (2023), doi 10.2478/fman-2023-0002. The wording and the calculations are Hito’s own, are not official and have no thresholds.
items:
  - id: engagement
    section: {es: Participantes, en: Participants}
    title:
      es: Compromiso de los participantes
      en: Commitment of participants
    description:
      es: Organizaciones con un aporte firmado o entregado.
      en: Organisations with a signed or delivered contribution.
    table: contributions
    where: {status: {not: PROMISED}}
    measure: distinct
    column: organisation
    links: [commitments]

  - id: structure
    title:
      es: Composición del cluster
      en: Mix of participants
    description:
      es: Porcentaje de empresas entre los actores de la iniciativa.
      en: Firms as a share of the initiative’s actors.
    table: organisations
    measure: share
    matching: {kind: FIRM}

  - id: participants
    title:
      es: Número de participantes
      en: Number of participants
    description:
      es: Empresas con vinculación vigente.
      en: Firms that are currently enrolled.
    table: enrolments
    where: {status: [ENROLLED, TO_DECIDE]}
    measure: distinct
    column: organisation

  - id: concentration
    title:
      es: Concentración geográfica
      en: Geographical concentration
    description:
      es: Municipios en los que están las empresas vinculadas, cuando se conoce su ubicación.
      en: Municipalities of the enrolled firms whose location is known.
    table: enrolments
    where: {status: [ENROLLED, TO_DECIDE]}
    measure: distinct
    column: municipality

  - id: maturity
    section: {es: Equipo de gestión, en: Management team}
    title:
      es: Trayectoria de la gestión
      en: Maturity of the management
    description:
      es: Años desde el lanzamiento de la iniciativa.
      en: Years since the initiative was launched.
    table: initiatives
    measure: years
    column: launchedOn

  - id: staff
    title:
      es: Tamaño del equipo
      en: Size of the team
    description:
      es: Personas en el equipo, sin considerar su dedicación.
      en: People in the team, whatever their working hours.
    table: team-members
    measure: distinct
    column: person

  - id: qualifications
    title:
      es: Perfil del equipo
      en: Qualifications of the team
    description:
      es: Compare la organización prevista con las hojas de vida del equipo, que no están en Hito.
      en: Compare the planned organisation with the team’s CVs, which are not in Hito.
    table: dossier-forms
    where: {form: design-organisation}
    links: [direction]

  - id: training
    title:
      es: Formación continua del equipo
      en: Continuing training of the team
    description:
      es: Hito no registra la formación del equipo. Reúna sus certificados por separado.
      en: Hito does not record the team’s training. Collect its certificates separately.

  - id: team-stability
    title:
      es: Continuidad del equipo
      en: Continuity of the team
    description:
      es: Antigüedad promedio de sus integrantes actuales, según su registro en Hito.
      en: Average time that its current members have served, as recorded in Hito.
    table: team-members
    measure: years
    column: since

  - id: participant-stability
    section: {es: Gobierno y cooperación, en: Governance and cooperation}
    title:
      es: Permanencia de los participantes
      en: Retention of participants
    description:
      es: Porcentaje de las vinculaciones admitidas que siguen vigentes.
      en: Share of the admitted enrolments that are still current.
    table: enrolments
    where: {status: [ENROLLED, TO_DECIDE, LEFT]}
    measure: share
    matching: {status: {not: LEFT}}

  - id: decisions
    title:
      es: Roles y participación en las decisiones
      en: Roles and involvement in decisions
    description:
      es: Decisiones de los consejos en los últimos 12 meses. Valore quiénes participaron.
      en: Council decisions in the last 12 months. Judge who took part in them.
    table: decisions
    where: {decidedAt: {min: today-12m, max: today}}
    measure: count

  - id: contacts
    title:
      es: Contacto directo con los participantes
      en: Direct contact with participants
    description:
      es: Empresas que recibieron un servicio en los últimos 12 meses.
      en: Firms that received a service in the last 12 months.
    table: service-deliveries
    where: {date: {min: today-12m, max: today}}
    measure: distinct
    column: organisation
    links: [needs]

  - id: cooperation
    title:
      es: Cooperación entre los participantes
      en: Cooperation among participants
    description:
      es: Reuniones y actividades conjuntas de las redes de empresas en los últimos 12 meses.
      en: Meetings and joint activities of networks of firms in the last 12 months.
    table: network-activities
    where: {date: {min: today-12m, max: today}}
    measure: count
    links: [projects]

  - id: innovation-system
    title:
      es: Vínculos con el sistema de innovación
      en: Links with the innovation system
    description:
      es: Instituciones académicas y de apoyo entre los actores de la iniciativa.
      en: Academic and support institutions among the initiative’s actors.
    table: organisations
    where: {kind: [ACADEMIA, SUPPORT_PRIVATE, SUPPORT_MIXED]}
    measure: count

  - id: financing-prospects
    section: {es: Financiación, en: Financing}
    title:
      es: Perspectivas de financiación
      en: Financial outlook
    description:
      es: Aportes firmados, en dinero y en pesos, que vencen de hoy en adelante.
      en: Signed cash contributions in pesos that fall due from today on.
    table: contributions
    where: {currency: COP, cash: true, signed: true, due: {min: today}}
    measure: sum
    column: amount
    links: [continuity]

  - id: private-share
    title:
      es: Participación de los recursos privados
      en: Share of private funding
    description:
      es: Porcentaje del dinero recibido en pesos que proviene de aportes privados y cuotas. No incluye la venta de servicios.
      en: Share of the cash received in pesos that came from private contributions and membership fees. Sales of services are not included.
    table: contributions
    where: {currency: COP, cash: true, received: {not: 0}}
    measure: share
    column: received
    matching: {source: [PRIVATE, MEMBERSHIP]}

  - id: strategy-process
    section: {es: Estrategia, en: Strategy}
    title:
      es: Construcción de la estrategia
      en: How the strategy was built
    description:
      es: Valore el análisis previo y la participación de los actores.
      en: Judge the analysis behind it and how the actors were involved.
    table: dossier-forms
    where: {form: [benchmark-experiences, characterise-cluster, map-cluster, identify-markets, align-interests]}

  - id: strategy-documentation
    title:
      es: Estrategia por escrito
      en: Written strategy
    description:
      es: Valore si la visión y las prioridades están documentadas con claridad.
      en: Judge whether the vision and the priorities are clearly documented.
    table: dossier-forms
    where: {form: [define-vision, write-narrative, identify-critical-activities]}

  - id: implementation-plan
    title:
      es: Plan de ejecución
      en: Implementation plan
    description:
      es: Acciones de planes aprobados con fecha final en los últimos 12 meses o más adelante.
      en: Actions of approved plans with an end date in the last 12 months or later.
    table: actions
    where: {planApproved: true, end: {min: today-12m}}
    measure: count

  - id: financial-control
    title:
      es: Control financiero
      en: Financial control
    description:
      es: Valore cómo se hace seguimiento a los aportes, los presupuestos y los gastos.
      en: Judge how contributions, budgets and expenses are tracked.
    table: contributions
    where: {received: {not: 0}}
    links: [funding, projects]

  - id: strategy-review
    title:
      es: Revisión de la estrategia
      en: Review of the strategy
    description:
      es: Años de operación cerrados. Valore la evaluación de cada uno.
      en: Closed operating years. Judge the evaluation of each.
    table: annual-plans
    measure: count
    matching: {status: CLOSED}

  - id: performance-monitoring
    title:
      es: Seguimiento de resultados
      en: Monitoring of results
    description:
      es: Porcentaje de los indicadores medidos en los últimos 12 meses.
      en: Share of the indicators that were measured in the last 12 months.
    table: indicators
    measure: share
    matching: {lastDate: {min: today-12m}}

  - id: strategy-focus
    title:
      es: Foco de la estrategia
      en: Focus of the strategy
    description:
      es: Ejes estratégicos que cubren las acciones del plan de ejecución.
      en: Strategic axes that the actions of the implementation plan cover.
    table: actions
    where: {planApproved: true, end: {min: today-12m}}
    measure: distinct
    column: axis

  - id: services
    section: {es: Servicios y visibilidad, en: Services and visibility}
    title:
      es: Actividades y servicios
      en: Activities and services
    description:
      es: Servicios prestados a empresas en los últimos 12 meses.
      en: Services delivered to firms in the last 12 months.
    table: service-deliveries
    where: {date: {min: today-12m, max: today}}
    measure: count

  - id: effectiveness
    title:
      es: Eficacia de la gestión
      en: Effectiveness of the management
    description:
      es: Porcentaje terminado de las acciones que vencieron en los últimos 12 meses.
      en: Completed share of the actions that fell due in the last 12 months.
    table: actions
    where: {planApproved: true, end: {min: today-12m, max: today-1d}}
    measure: share
    matching: {status: DONE}

  - id: working-groups
    title:
      es: Grupos de trabajo
      en: Working groups
    description:
      es: Grupos de trabajo activos.
      en: Active working groups.
    table: working-groups
    measure: count
    matching: {active: true}

  - id: communication
    title:
      es: Comunicación
      en: Communication
    description:
      es: Comunicaciones registradas en los últimos 12 meses.
      en: Communications recorded in the last 12 months.
    table: communications
    where: {date: {min: today-12m, max: today}}
    measure: count

  - id: internet
    title:
      es: Presencia en internet
      en: Presence on the internet
    description:
      es: Valore la página pública y cualquier otro sitio de la iniciativa.
      en: Judge the public page and any other site of the initiative.
    table: public-pages
    where: {status: PUBLISHED}

  - id: media
    title:
      es: Reconocimiento en los medios
      en: Recognition in the media
    description:
      es: Comunicaciones en prensa, entrevistas o dirigidas a periodistas en los últimos 12 meses.
      en: Communications in the press, in interviews or to journalists in the last 12 months.
    table: communications
    where: {press: true, date: {min: today-12m, max: today}}
    measure: count
