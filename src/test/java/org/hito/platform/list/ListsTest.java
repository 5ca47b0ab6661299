package org.hito.platform.list;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.flash;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import java.io.ByteArrayInputStream;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.Rows;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestPostgres;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockServletContext;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.ui.ExtendedModelMap;

/** Tests the sorting, filtering and paging of the shared list component, on generated rows and on the to-do page. */
@HitoTest
class ListsTest {

    private static final LocalDate FIRST_DAY = LocalDate.of(2026, 1, 1);

    /** Many equal and absent values, so that only the last key tells rows apart. */
    private static final String ITEMS = """
            SELECT md5(n::text)::uuid AS id, (ARRAY['Ñame', 'árbol', 'Zinc', 'nube', NULL])[n % 5 + 1] AS name,
              DATE '2026-01-01' + n % 7 AS day, nullif(n % 4, 0) * 1.5 AS amount,
              CASE WHEN n % 3 = 0 THEN 'USD' ELSE 'COP' END AS currency,
              (ARRAY['OPEN', 'CLOSED', NULL])[n % 3 + 1] AS state
            FROM generate_series(1, :size) n
            """;

    enum State {
        OPEN,
        CLOSED
    }

    record Item(
            UUID id,
            @Nullable String name,
            LocalDate day,
            @Nullable BigDecimal amount,
            String currency,
            @Nullable State state) {}

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    ListFormat format;

    @Autowired
    CommunityProfile community;

    @Autowired
    Environment environment;

    @Autowired
    TransactionTemplate transaction;

    @BeforeEach
    void readSpanish() {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es-CO"));
    }

    @AfterEach
    void resetLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @Test
    void aColumnBelowAnotherNeedsTheSortField() {
        RecordList<Item> list = new Lists(
                        get("/items").buildRequest(new MockServletContext()),
                        format,
                        community,
                        new StaticListableBeanFactory().getBeanProvider(ListedRecords.class))
                .of("needs", source(3));
        Column<Item> name = list.text("name", Item::name).sql("name");
        list.date("date", Item::day).sql("day").below(name);

        assertThat(list.addTo(new ExtendedModelMap()).form().sortedByHeadings()).isFalse();
        assertThat(view("", source(3)).form().sortedByHeadings()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "sort=name",
                "sort=-name",
                "sort=date",
                "sort=amount",
                "sort=-amount",
                "sort=status",
                "sort=-status",
                "q=ARBOL",
                "status=OPEN&sort=-name",
                "from=2026-01-02&to=2026-01-05&sort=amount"
            })
    void bothSourcesShowEachMatchingRowOnceInTheSameOrder(String query) {
        List<Item> all = source(430).page(null, 1000).items();
        List<Item> fromSql = allPages(query, source(430));
        List<Item> fromMemory = allPages(query, new MemorySource<>(all));

        assertThat(fromSql).isNotEmpty().doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(fromMemory);
        Function<Item, @Nullable Object> key = switch (query.replaceFirst(".*sort=-?", "")) {
            case "name" -> Item::name;
            case "amount" -> Item::amount;
            case "status" -> Item::state;
            default -> Item::day;
        };
        assertThat(fromSql.stream().map(key).toList())
                .isEqualTo(fromMemory.stream().map(key).toList());
        assertThat(view(query, source(430)).totals())
                .isNotEmpty()
                .isEqualTo(view(query, new MemorySource<>(all)).totals());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "sort=name", "sort=-amount", "status=OPEN"})
    void aPagedSourceSortsAndFiltersAcrossItsPages(String query) {
        SqlSource<Item> rows = source(230);

        assertThat(allPages(query, new PagedSource<Item>(rows::page)))
                .hasSizeGreaterThan(50)
                .isEqualTo(
                        allPages(query, new MemorySource<>(rows.page(null, 1000).items())));
    }

    @Test
    void sortsAlphabeticallyWithAbsentValuesLast() {
        assertThat(view("sort=name", source(5)).items())
                .extracting(Item::name)
                .containsExactly("árbol", "nube", "Ñame", "Zinc", null);
        assertThat(view("sort=-name", source(5)).items())
                .extracting(Item::name)
                .containsExactly("Zinc", "Ñame", "nube", "árbol", null);
        assertThat(view("sort=-name", source(5)).headings())
                .extracting(ListView.Heading::order)
                .containsExactly("descending", null, null, null);
    }

    @Test
    void sumsEachCurrencyAndStopsCountingAtTheLimit() {
        assertThat(view("", source(120)).totals().get(0).amounts()).containsExactly("180 COP", "90 USD");
        assertThat(view("", source(1000)).count()).isEqualTo("1.000 registros");

        ListView<Item> capped = view("", source(1200));
        assertThat(capped.count()).isEqualTo("Más de 1.000 registros");
        assertThat(capped.totals()).isEmpty();
        assertThat(capped.exactPath()).isEqualTo("/items?totals=true");

        ListView<Item> exact = view("totals=true", source(1200));
        assertThat(exact.count()).isEqualTo("1.200 registros");
        assertThat(exact.totals().get(0).amounts()).containsExactly("1.800 COP", "900 USD");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"sort=id", "status=GONE", "from=yesterday", "after=abc", "sort=amount&after=MB8xZTk5OTk5OR94H3k"
            })
    void rejectsParametersThatItCannotRead(String query) {
        assertThatThrownBy(() -> view(query, source(5))).isInstanceOf(BadInput.class);
    }

    @Test
    void offersCorrectionsOnlyWhereAnImplementationDoes() {
        ListView<Item> plain = view("", source(1));
        assertThat(plain.actions()).isEmpty();
        assertThat(plain.annulledPath()).isNull();
        assertThat(plain.rows().get(0).title().path()).isNull();

        ListView<Item> offered = view("", source(1), new ListedRecords() {
            @Override
            public boolean offers(String type, @Nullable UUID initiative) {
                return true;
            }

            @Override
            public boolean showsAnnulled(String type, UUID initiative) {
                return true;
            }
        });
        assertThat(offered.actions()).containsExactly(new ListView.Action("Anular", "/records/need/annul", false));
        assertThat(offered.annulledPath()).endsWith("/annulled?type=need");
        assertThat(offered.rows().get(0).title().path())
                .isEqualTo("/records/need/" + offered.items().get(0).id());
    }

    @Test
    void thePageAndItsExportFollowTheUrl() throws Exception {
        Stage stage = fixture.registered();
        todos(stage, 60);
        String path = "/initiatives/" + stage.initiative() + "/todos?sort=-title&q=tarea&done=false";

        String page = open(path, stage).getContentAsString();
        assertThat(page)
                .contains("60 registros", "aria-sort=\"descending\"", "rel=\"next\"", "name=\"done\" value=\"false\"")
                .containsSubsequence("Tarea 60", "Tarea 59", "Tarea 11")
                .doesNotContain("Tarea 10", "??");
        byte[] file = open(path + "&export=xlsx", stage).getContentAsByteArray();
        try (ReadableWorkbook workbook = new ReadableWorkbook(new ByteArrayInputStream(file))) {
            assertThat(workbook.getFirstSheet().read())
                    .extracting(it -> it.getCellText(0))
                    .hasSize(61)
                    .startsWith("Título", "Tarea 60")
                    .endsWith("Tarea 01");
        }
        assertThat(open(path.replace("tarea", "nada"), stage).getContentAsString())
                .contains("Ningún registro coincide", "Quitar filtros");
    }

    @Test
    void theFirstPageReadsNoMoreRowsThanItCounts() throws Exception {
        Stage stage = fixture.registered();
        todos(stage, 5 * SqlSource.COUNT_LIMIT);
        try (Connection superuser = TestPostgres.asSuperuser(environment.getRequiredProperty("spring.datasource.url"));
                Statement statement = superuser.createStatement()) {
            statement.execute("ANALYZE inbox_todo");
        }

        long read = transaction.execute(status -> {
            long before = todosRead();
            assertThatCode(() -> assertThat(open("/initiatives/" + stage.initiative() + "/todos", stage)
                                    .getContentAsString())
                            .contains("Más de 1.000 registros", "Calcular el total"))
                    .doesNotThrowAnyException();
            return todosRead() - before;
        });

        assertThat(read).isBetween((long) PageLimit.DEFAULT, 2L * SqlSource.COUNT_LIMIT);
    }

    private long todosRead() {
        return jdbc.sql("""
                        SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class
                        WHERE oid = 'inbox_todo'::regclass
                          OR oid IN (SELECT indexrelid FROM pg_index WHERE indrelid = 'inbox_todo'::regclass)
                        """).query(Long.class).single();
    }

    @Test
    void aBulkActionRunsTheCommandForEachRow() throws Exception {
        Stage stage = fixture.registered();
        List<String> own = todos(stage, 2);
        String foreign = todos(fixture.registered(), 1).get(0);

        mvc.perform(complete(stage, "/todos?sort=title", own.get(0), foreign, own.get(1)))
                .andExpect(redirectedUrl("/todos?sort=title"))
                .andExpect(flash().attribute("noticeTone", "warm"));

        assertThat(jdbc.sql("SELECT id::text FROM inbox_todo WHERE done")
                        .query(String.class)
                        .list())
                .containsExactlyInAnyOrderElementsOf(own);
        assertThat(fixture.auditEvents(stage))
                .filteredOn(it -> it.endsWith("completed"))
                .hasSize(2);
        mvc.perform(complete(stage, "/todos", foreign)).andExpect(status().isNotFound());
        mvc.perform(complete(stage, "//elsewhere.example")).andExpect(redirectedUrl("/"));
    }

    private MockHttpServletRequestBuilder complete(Stage stage, String back, String... ids) {
        MockHttpServletRequestBuilder request =
                post("/todos/complete").param("back", back).with(csrf()).with(as.visitor(stage.director()));
        Stream.of(ids).forEach(it -> request.param("id", it));
        return request;
    }

    private MockHttpServletResponse open(String path, Stage stage) throws Exception {
        return mvc.perform(get(path).header("Accept-Language", "es").with(as.visitor(stage.director())))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse();
    }

    /** They are not overdue, so the counter in the page's header does not read them. */
    private List<String> todos(Stage stage, int count) {
        return jdbc.sql("""
                        INSERT INTO inbox_todo (id, initiative, title, details, assignee, due, done, created_by)
                        SELECT gen_random_uuid(), :initiative, 'Tarea ' || lpad(n::text, 2, '0'), '', :person, :due, false, :person
                        FROM generate_series(1, :count) n RETURNING id::text
                        """)
                .param("initiative", stage.initiative())
                .param("person", stage.director())
                .param("due", FIRST_DAY.plusYears(50))
                .param("count", count)
                .query(String.class)
                .list();
    }

    private SqlSource<Item> source(int size) {
        return SqlSource.of(jdbc, ITEMS, Rows.of(Item.class))
                .param("size", size)
                .descending(SortKey.date("day"));
    }

    private List<Item> allPages(String query, ListSource<Item> source) {
        ListView<Item> view = view(query, source);
        List<Item> items = new ArrayList<>(view.items());
        for (String next = view.nextPath(); next != null; next = view.nextPath()) {
            view = view(next.substring(next.indexOf('?') + 1), source);
            items.addAll(view.items());
        }
        return items;
    }

    private ListView<Item> view(String query, ListSource<Item> source, ListedRecords... records) {
        StaticListableBeanFactory beans = new StaticListableBeanFactory();
        Stream.of(records).forEach(it -> beans.addBean("records", it));
        MockHttpServletRequest request = get("/items?" + query).buildRequest(new MockServletContext());
        RecordList<Item> list =
                new Lists(request, format, community, beans.getBeanProvider(ListedRecords.class)).of("needs", source);
        list.text("name", Item::name).sql("name").searched();
        list.date("date", Item::day).sql("day").filter();
        list.money("amount", Item::amount, Item::currency).sql("amount").total("currency");
        list.status("status", State.class, Item::state).sql("state").filter();
        return list.records("need", new UUID(0, 1), Item::id).writable(true).addTo(new ExtendedModelMap());
    }
}
