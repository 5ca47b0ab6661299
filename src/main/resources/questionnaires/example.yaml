# Cambie el id, los textos y los criterios. Use espacios para la sangría.
# Change the id, the texts and the items. Indent with spaces.
# Formato, tablas y columnas / Format, tables and columns: /questionnaires/format
id: fondo-regional
title:
  es: Requisitos del Fondo Regional de Clusters (ejemplo)
  en: Requirements of the Regional Cluster Fund (example)
description:
  es: Condiciones para renovar la cofinanciación. El fondo y sus umbrales son inventados.
  en: Conditions for renewing the grant. The fund and its thresholds are invented.
items:
  - id: empresas
    section: {es: Alcance, en: Reach}
    title:
      es: Vincular al menos 15 empresas
      en: Enrol at least 15 firms
    description:
      es: Empresas con vinculación vigente.
      en: Firms that are currently enrolled.
    table: enrolments
    where: {status: ENROLLED}
    measure: count
    threshold: {min: 15}

  - id: mipymes
    title:
      es: Dar prioridad a las mipymes
      en: Give priority to smaller firms
    description:
      es: Porcentaje de micro, pequeñas y medianas entre las empresas vinculadas.
      en: Share of micro, small and medium-sized firms among those enrolled.
    table: enrolments
    where: {status: ENROLLED}
    measure: share
    matching: {size: [MICRO, SMALL, MEDIUM]}
    threshold: {min: 70}

  - id: eventos
    title:
      es: Realizar un evento de negocios al año
      en: Hold one business event a year
    description:
      es: Eventos realizados en los últimos 12 meses.
      en: Events held in the last 12 months.
    table: encounters
    where:
      status: TOOK_PLACE
      date: {min: today-12m, max: today}
    measure: count
    threshold: {min: 1}

  - id: contrapartida
    section: {es: Gestión, en: Management}
    title:
      es: Recibir la contrapartida privada
      en: Receive the private matching funds
    description:
      es: Dinero recibido de aportes privados y cuotas.
      en: Cash received from private contributions and membership fees.
    table: contributions
    where: {currency: COP, cash: true, source: [PRIVATE, MEMBERSHIP]}
    measure: sum
    column: received
    threshold: {min: 80000000}

  - id: plan
    title:
      es: Mantener el plan al día
      en: Keep the plan on schedule
    description:
      es: Acciones vencidas en los últimos 12 meses que siguen sin terminar.
      en: Actions that fell due in the last 12 months and are still unfinished.
    table: actions
    where: {end: {min: today-12m}}
    measure: count
    matching: {late: true}
    threshold: {max: 0}

  - id: sostenibilidad
    title:
      es: Prever la continuidad sin el fondo
      en: Plan for continuity without the fund
    description:
      es: El comité del fondo valora este criterio.
      en: The fund’s committee judges this item.
    links: [continuity, funding]
