# Settings of Hito. Every one can be given on the command line (--name=value), in the environment or in ./config/application.yaml.
hito:
  data-dir: ./data
  zone: America/Bogota
  # addresses of the proxies in front of Hito; what others say about who asks, and by which address, is not believed
  proxies: 127.0.0.0/8, ::1/128
  community: Comunidad Cluster
  mail:
    public-url: http://localhost:${server.port:8080}${server.servlet.context-path:}

spring:
  application:
    name: hito
  main:
    banner-mode: "off"
    log-startup-info: false
  datasource:
    hikari:
      maximum-pool-size: 8
      # many ask at once, and each of them wants an answer at once: helpers for one take the cores from the others
      connection-init-sql: SET max_parallel_workers_per_gather = 0
      data-source-properties:
        reWriteBatchedInserts: true
        tcpKeepAlive: true
        prepareThreshold: 3
        preparedStatementCacheQueries: 512
        ApplicationName: hito
  flyway:
    out-of-order: true
  thymeleaf:
    # what a page asks most is compiled once it was asked often
    enable-spring-el-compiler: true
    servlet:
      # a page that fails half way is an error page, not half a page with 200
      produce-partial-output-while-processing: false
  jackson:
    datatype:
      enum:
        # constants have names; their place in a list is nobody's interface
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
      # all that is sent as it is lies below /assets; asked for everywhere, each link of a page costs a search through every jar
      add-mappings: false
  lifecycle:
    timeout-per-shutdown-phase: 20s

server:
  shutdown: graceful
  forward-headers-strategy: native
  tomcat:
    remoteip:
      internal-proxies: ${hito.proxies}
    # a proxy that speaks HTTP/1.1 need not say where the browser is; to an older one Tomcat answers with a whole address
    use-relative-redirects: true
    # who sends too much still reads why: beyond this the connection ends in the middle of the body
    max-swallow-size: 64MB
    # a form page with files sends each field, and a marker for many, as a part of its own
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
      # a mail server that is away is told on its page and changes nothing else
      enabled: false
  endpoint:
    health:
      access: read-only
      show-details: never
      show-components: never
      group:
        readiness:
          include: readinessState,db,engine

# The rest of the engine's settings is code: org.hito.workflow.engine.EngineSettings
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
    # when, in the zone of the community; how bad; who was asking, - where nobody was
    console: "%d{yyyy-MM-dd HH:mm:ssXXX, ${hito.zone}} %-5level %X{person:--} %msg%n%wEx"
  level:
    root: WARN
    org.hito: INFO
    # failures at start are said in one sentence by org.hito.platform.startup
    org.springframework.boot.diagnostics.LoggingFailureAnalysisReporter: "OFF"
    org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext: ERROR
    org.springframework.boot.tomcat.servlet.DeferredServletContainerInitializers: "OFF"
    # a path that does not exist is no news: whoever asks for it is told
    org.springframework.web.servlet.PageNotFound: ERROR
    # the starter names an auto-configuration that Spring Boot 4 has moved
    org.springframework.core.annotation.MergedAnnotation: ERROR
    io.zonky: "OFF"
    # a database that is away is told by org.hito.platform.database, once
    com.zaxxer.hikari: ERROR
    # Noto Emoji has variants of one emoji that nothing here prints
    org.apache.fontbox.ttf: ERROR
    org.springdoc: ERROR
    # says on every start that migrations may come out of order
    org.flywaydb.core.internal.command.DbMigrate: ERROR
    # keep_past makes PostgreSQL report each object that already exists
    org.flywaydb.core.internal.sqlscript.DefaultSqlScriptExecutor: ERROR
