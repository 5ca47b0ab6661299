# Default settings. Override any of them on the command line (--name=value), in the environment or in ./config/application.yaml.
hito:
  data-dir: ./data
  zone: America/Bogota
  # addresses of trusted reverse proxies; forwarded headers from any other address are ignored
  proxies: 127.0.0.0/8, ::1/128
  community: Comunidad Cluster

spring:
  application:
    name: hito
  main:
    banner-mode: "off"
    log-startup-info: false
  datasource:
    hikari:
      maximum-pool-size: 8
      # no parallel query workers: they would take CPU cores from the many short concurrent queries
      # a transaction that waits longer for a lock gives its connection back, and starts again later (ADR 23)
      connection-init-sql: SET max_parallel_workers_per_gather = 0; SET lock_timeout = '2s'
      data-source-properties:
        reWriteBatchedInserts: true
        tcpKeepAlive: true
        # seconds without an answer after which a connection counts as lost; LongStatements allows more
        socketTimeout: 60
        prepareThreshold: 3
        preparedStatementCacheQueries: 512
        ApplicationName: hito
  flyway:
    out-of-order: true
  thymeleaf:
    # compiles template expressions that are evaluated often
    enable-spring-el-compiler: true
    servlet:
      # buffers the output, so that a rendering failure gives an error page instead of half a page with status 200
      produce-partial-output-while-processing: false
  jackson:
    datatype:
      enum:
        # the REST API accepts enum constants by name only, not by ordinal
        fail-on-numbers-for-enums: true
  servlet:
    multipart:
      max-file-size: 20MB
      max-request-size: 25MB
  web:
    error:
      include-stacktrace: never
      include-message: never
    resources:
      # static files are served only from /assets; with the default mapping, each link on a page would search every jar
      add-mappings: false
  lifecycle:
    timeout-per-shutdown-phase: 20s

server:
  shutdown: graceful
  forward-headers-strategy: native
  tomcat:
    remoteip:
      internal-proxies: ${hito.proxies}
    # relative redirects do not depend on the proxy forwarding the public host; HTTP/1.0 requests still get an absolute URL
    use-relative-redirects: true
    # an oversized upload is read up to this size, so that the client receives the error; beyond it the connection is closed
    max-swallow-size: 64MB
    # a multipart form sends each field as a separate part, and many fields add a hidden marker
    max-part-count: 8000
    max-parameter-count: 10000
    max-part-header-size: 2KB
  compression:
    enabled: true
    mime-types: text/html,text/css,text/plain,text/javascript,application/javascript,application/json,application/problem+json,application/xml,image/svg+xml

management:
  endpoints:
    access:
      default: none
    web:
      discovery:
        enabled: false
      exposure:
        include: health
  health:
    mail:
      # a mail server outage is shown on the mail page and does not affect the health status
      enabled: false
  endpoint:
    health:
      access: read-only
      show-details: never
      show-components: never
      group:
        readiness:
          include: readinessState,db,engine

# The other engine settings are in org.hito.workflow.engine.EngineSettings
camunda:
  bpm:
    auto-deployment-enabled: false
    history-level: steps
    default-serialization-format: application/json
    database:
      type: postgres
      schema-update: "false"
    authorization:
      enabled: false
      tenant-check-enabled: false
    metrics:
      enabled: false
      db-reporter-activate: false
    eventing:
      execution: false
      history: false
      task: false
    job-execution:
      enabled: true
      core-pool-size: 2
      max-pool-size: 4
      queue-capacity: 32
      max-jobs-per-acquisition: 8
      wait-time-in-millis: 1000
      max-wait: 5000
      backoff-time-in-millis: 25
      max-backoff: 400
      lock-time-in-millis: 60000

springdoc:
  api-docs:
    path: /v3/api-docs
  paths-to-match: /api/**
  default-produces-media-type: application/json
  # keeps released schema names that no operation uses any more
  remove-broken-reference-definitions: false
  writer-with-order-by-keys: true
  writer-with-default-pretty-printer: true
  swagger-ui:
    path: /api-docs

logging:
  pattern:
    # time in the community's zone, level, username ("-" if there is none), message
    console: "%d{yyyy-MM-dd HH:mm:ssXXX, ${hito.zone}} %-5level %X{person:--} %msg%n%wEx"
  level:
    root: WARN
    org.hito: INFO
    # org.hito.platform.startup reports a startup failure in one sentence
    org.springframework.boot.diagnostics.LoggingFailureAnalysisReporter: "OFF"
    org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext: ERROR
    org.springframework.boot.tomcat.servlet.DeferredServletContainerInitializers: "OFF"
    # many programs save an XLS file without an author or a title
    org.apache.poi.POIDocument: ERROR
    # an unknown path needs no log entry: the client gets a 404
    org.springframework.web.servlet.PageNotFound: ERROR
    # the starter names an auto-configuration that Spring Boot 4 has moved
    org.springframework.core.annotation.MergedAnnotation: ERROR
    io.zonky: "OFF"
    # org.hito.platform.database logs a database outage, once
    com.zaxxer.hikari: ERROR
    # warns about emoji variants in Noto Emoji that Hito never prints
    org.apache.fontbox.ttf: ERROR
    # reports every flaw of an uploaded PDF; the person who uploads it gets the verdict
    org.apache.pdfbox.pdfparser: "OFF"
    org.apache.pdfbox.cos.COSObject: "OFF"
    org.apache.pdfbox.filter: "OFF"
    org.apache.pdfbox.pdmodel.PDPageTree: "OFF"
    # the same when the search reads a file; the file's page gives the verdict
    org.apache.pdfbox.pdmodel.font: "OFF"
    org.apache.pdfbox.contentstream: "OFF"
    org.apache.pdfbox.text: "OFF"
    org.springdoc: ERROR
    # warns on every start that migrations may run out of order
    org.flywaydb.core.internal.command.DbMigrate: ERROR
    # keep_past makes PostgreSQL report each object that already exists
    org.flywaydb.core.internal.proprietaryStubs.ErrorOverridesSupportStub: ERROR
