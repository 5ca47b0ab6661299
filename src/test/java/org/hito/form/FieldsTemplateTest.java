package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.i18n.LargeAmountFormatter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks that a rendered form works without JavaScript, escapes user input, and links hints and errors to their fields.
 */
class FieldsTemplateTest {
    private static final String INITIAL =
            "{'director':'Ana <i>','conditions':[{'condition':'Capacidad'},{'condition':'Voluntad'}]}";

    private final FormSchema schema = TestForms.showcase();

    private static FormDocuments documents() {
        return id -> Optional.of(new FormDocument(id, "Estudio " + id + ".pdf", "PDF", "/documents/" + id));
    }

    private FormView refused(String sent) {
        FormValidationResult outcome = TestForms.complete(schema, sent, INITIAL);
        ObjectNode shown = FormDataValidator.overlay(schema, TestForms.json(sent), TestForms.json(INITIAL));
        return FormView.of(schema, shown, outcome.errors(), documents(), TestForms.messages(), TestForms.SPANISH);
    }

    private String blank() {
        return Page.fields(schema, INITIAL, List.of());
    }

    @Test
    void everyFieldHasALabelAndEveryReferenceATarget() {
        for (String html : List.of(blank(), Page.fields(refused("{'firms':'doce','actors':[{},{}]}")))) {
            Set<String> ids = new HashSet<>();
            all("\\sid=\"([^\"]+)\"", html)
                    .forEach(id -> assertThat(ids.add(id)).as(id).isTrue());
            assertThat(ids).containsAll(all("\\sfor=\"([^\"]+)\"", html));
            all("aria-(?:describedby|labelledby)=\"([^\"]+)\"", html)
                    .forEach(list -> assertThat(ids).contains(list.split(" ")));
            Set<String> labelled = new HashSet<>(all("\\sfor=\"([^\"]+)\"", html));
            all("<(?:input|select|textarea)(?![^>]*type=\"hidden\")[^>]*\\sid=\"([^\"]+)\"", html)
                    .forEach(id -> assertThat(labelled).contains(id));
        }
    }

    @Test
    void rendersNoInlineScriptOrStyle() {
        assertThat(blank())
                .doesNotContain("<script")
                .doesNotContain("style=")
                .doesNotContainPattern("\\son\\w+=")
                .doesNotContain("th:");
    }

    @Test
    void typedValuesAreRedisplayedEscaped() {
        String html = Page.fields(refused("{'name':'\\\"><script>x</script>','why':'</textarea><b>','firms':'doce'}"));

        assertThat(html)
                .contains("value=\"&quot;&gt;&lt;script&gt;x&lt;/script&gt;\"")
                .contains("&lt;/textarea&gt;&lt;b&gt;</textarea>")
                .contains("value=\"doce\"")
                .contains("Ana &lt;i&gt;")
                .doesNotContain("<script");
    }

    @Test
    void aLargeAmountIsDescribedInWordsWithoutBeingAnnounced() {
        FormSchema money =
                TestForms.form("{'type':'number','key':'amount','label':'Monto','properties':{'currency':'COP'}}");
        String html = Page.fields(money, "{'amount':4500000}", List.of());

        assertThat(tag("id=\"f-amount\"", html)).contains("aria-describedby=\"f-amount-unit f-amount-words\"");
        assertThat(html).contains(">4,5 millones</span>").doesNotContain("aria-live");
        for (String data : List.of("{}", "{'amount':'mucho'}", "{'amount':900}")) {
            assertThat(Page.fields(money, data, List.of())).containsPattern("id=\"f-amount-words\"[^>]*></span>");
        }
        assertThat(blank()).doesNotContain("hf-amount-words");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    -45000000     | ''             | ''
                    9999          | ''             | ''
                    800000        | 800 mil        | 800 thousand
                    999999.99     | 999,99 mil     | 999.99 thousand
                    1000000       | 1 millón       | 1 million
                    4500000       | 4,5 millones   | 4.5 million
                    45000000      | 45 millones    | 45 million
                    1500000000    | 1.500 millones | 1.5 billion
                    2000000000000 | 2 billones     | 2 trillion
                    """)
    void eachLanguageHasItsOwnScales(BigDecimal amount, String spanish, String english) {
        Map.of(TestForms.SPANISH, spanish, Locale.ENGLISH, english).forEach((locale, expected) -> {
            String scales = TestForms.messages().getMessage("form.amount.scales", null, locale);
            assertThat(LargeAmountFormatter.of(amount, scales, locale)).isEqualTo(expected);
        });
    }

    @Test
    void anErrorIsShownAtItsFieldWithAriaAttributes() {
        String html = Page.fields(refused("{'name':'E'}"));

        assertThat(tag("id=\"f-name\"", html))
                .contains("aria-describedby=\"f-name-hint f-name-error\"")
                .contains("aria-invalid=\"true\"")
                .contains("is-invalid");
        assertThat(html).contains("<span>Escriba al menos 3 caracteres; lleva 1</span>");
        assertThat(tag("id=\"f-budget\"", html)).doesNotContain("aria-invalid");
    }

    @Test
    void aNumberThatMayBeNegativeGetsAKeyboardWithAMinusKey() {
        assertThat(tag("id=\"f-budget\"", Page.fields(refused("{'name':'E'}")))).contains("inputmode=\"text\"");
    }

    @Test
    void aNumberThatCannotBeNegativeGetsTheDecimalKeyboard() {
        FormSchema weight = TestForms.form(
                "{'type':'number','key':'weight','label':'Peso','decimalDigits':2,'validate':{'min':0}}");

        assertThat(tag("id=\"f-weight\"", Page.fields(weight, "{}", List.of()))).contains("inputmode=\"decimal\"");
    }

    @Test
    void theSummaryLinksToTheFieldsInTheOrderOfThePage() {
        FormView view = refused("{'actors':[{'name':'EPM'},{'kind':'OTHER'}],'approved':true}");
        String html = Page.summary(view);

        assertThat(html).contains("role=\"alert\"").contains("tabindex=\"-1\"");
        assertThat(all("href=\"#([^\"]+)\"", html))
                .containsExactly(
                        "f-name",
                        "f-why",
                        "f-firms",
                        "f-start",
                        "f-scope",
                        "f-kinds",
                        "f-place-city",
                        "f-actors-1-name",
                        "f-actors-1-other",
                        "f-conditions-0-rating",
                        "f-conditions-1-rating");
        assertThat(html).contains("<span>Actor 2: Nombre del actor</span>").contains("<span>approved</span>");
        assertThat(Page.fields(view))
                .contains(all("href=\"#([^\"]+)\"", html).stream()
                        .map(id -> "id=\"" + id + "\"")
                        .toList());
        assertThat(Page.summary(
                        FormView.of(schema, TestForms.json("{}"), List.of(), TestForms.messages(), TestForms.SPANISH)))
                .isBlank();
    }

    @Test
    void theErrorSummaryPrefixesDuplicateLabelsWithTheirGroup() {
        String why = "{'type':'textarea','label':'¿Por qué?','key':'%s','validate':{'required':true}}";
        String group = "{'type':'group','id':'%s','label':'%s','components':[" + why + "]}";
        FormSchema rated = TestForms.form(
                group.formatted("A", "Empresas", "firms"),
                group.formatted("B", "Mercados", "markets"),
                "{'type':'group','id':'C','label':'Cierre','components':["
                        + "{'type':'textarea','label':'Conclusión','key':'end','validate':{'required':true}}]}");

        assertThat(FormView.of(
                                rated,
                                TestForms.json("{}"),
                                TestForms.complete(rated, "{}").errors(),
                                TestForms.messages(),
                                TestForms.SPANISH)
                        .summary())
                .extracting(FormView.ErrorLine::label)
                .containsExactly("Empresas: ¿Por qué?", "Mercados: ¿Por qué?", "Conclusión");
    }

    @Test
    void theErrorSummaryDoesNotRepeatTheLabelOfAGroupOrRow() {
        String field = "{'type':'textfield','label':'%s','key':'%s','validate':{'required':true}}";
        FormSchema places = TestForms.form(
                "{'type':'group','id':'A','label':'Territorio','components':[%s]}"
                        .formatted(field.formatted("Territorio", "territory")),
                "{'type':'dynamiclist','path':'towns','label':'Municipios','properties':{'row':'Municipio'},"
                        + "'components':[%s,%s,%s]}"
                                .formatted(
                                        field.formatted("Municipio", "town"),
                                        field.formatted("Zona", "zone"),
                                        field.formatted("Nota", "note")));
        String data = "{'towns':[{'note':'Rural'}]}";
        List<FieldError> errors = TestForms.complete(places, data).errors();

        assertThat(FormView.of(places, TestForms.json(data), errors, TestForms.messages(), TestForms.SPANISH)
                        .summary())
                .extracting(FormView.ErrorLine::label)
                .containsExactly("Territorio", "Municipio 1", "Municipio 1: Zona");
    }

    @Test
    void optionalFieldsAreLabelledOptional() {
        String html = blank();

        assertThat(label("f-code", html)).contains("(opcional)");
        assertThat(label("f-name", html)).doesNotContain("(opcional)");
    }

    @Test
    void aHiddenFieldRendersOnlyAPlaceholder() {
        String open = Page.fields(schema, "{'scope':'REGION'}", List.of());
        String closed = Page.fields(schema, "{'scope':'COUNTRY'}", List.of());

        assertThat(tag("id=\"f-department-field\"", open))
                .contains("data-depends-on=\"scope\"")
                .doesNotContain("hidden");
        assertThat(open).contains("name=\"department\"");
        assertThat(tag("id=\"f-department-field\"", closed)).contains("hidden=\"hidden\"");
        assertThat(closed).doesNotContain("name=\"department\"");
        assertThat(tag("id=\"f-scope-field\"", open)).contains("data-decides=\"true\"");
        assertThat(open).contains("<noscript>");
        assertThat(tag("id=\"f-actors-0-other-field\"", open)).contains("data-depends-on=\"actors[0].kind\"");
    }

    @Test
    void rowsHaveButtonsThatWorkWithoutScript() {
        String html = Page.fields(refused("{'actors':[{'name':'EPM','letter':['d1']}],'evidence':['d2']}"));
        String row = all("name=\"_row.actors\\[0]\" value=\"(\\w+)\"", html).get(0);

        assertThat(all("<button[^>]*name=\"_action\"[^>]*value=\"([^\"]+)\"", html))
                .containsExactly(
                        "refresh",
                        "detach:actors[0].letter:d1",
                        "up:actors:" + row,
                        "down:actors:" + row,
                        "remove:actors:" + row,
                        "add:actors",
                        "detach:evidence:d2",
                        "refresh");
        assertThat(all("(<button[^>]*)>", html)).isNotEmpty().allMatch(button -> button.contains("formnovalidate"));
        assertThat(html)
                .contains("<input type=\"hidden\" name=\"actors[0].letter\" value=\"d1\">")
                .contains("href=\"/documents/d2\"")
                .contains("name=\"conditions[1].rating\"")
                .doesNotContain("name=\"conditions[0].condition\"")
                .doesNotContain("remove:conditions");
    }

    @Test
    void aMistypedDateIsShownAsText() {
        assertThat(tag("id=\"f-start\"", Page.fields(refused("{'start':'2027-13-40'}"))))
                .contains("type=\"text\"")
                .contains("value=\"2027-13-40\"");
        assertThat(tag("id=\"f-start\"", Page.fields(refused("{'start':'2027-03-15'}"))))
                .contains("type=\"date\"");
    }

    @Test
    void submittingTheRenderedFormReturnsTheSameData() {
        String data = "{'name':'Energía','scope':'REGION','kinds':['FIRM'],'agreed':true,'budget':1234.5,"
                + "'actors':[{'name':'EPM','kind':'FIRM','anchor':true,'letter':['d1']}],"
                + "'conditions':[{'rating':3},{'rating':4}],'place':{'city':'Medellín'},'evidence':['d2']}";
        String html = Page.fields(refused(data));

        ObjectNode sent = HtmlFormDecoder.decode(schema, Browser.submit(html), TestForms.json(INITIAL));

        assertThat(TestForms.errors(
                        FormDataValidator.check(schema, sent, TestForms.json(INITIAL), FormDataValidator.Mode.DRAFT)))
                .isEmpty();
        assertThat(FormDataValidator.check(schema, sent, TestForms.json(INITIAL), FormDataValidator.Mode.DRAFT)
                        .data())
                .isEqualTo(FormDataValidator.check(
                                schema,
                                TestForms.json(data.replace("'agreed'", "'axes':[],'agreed'")),
                                TestForms.json(INITIAL),
                                FormDataValidator.Mode.DRAFT)
                        .data());
    }

    private static List<String> all(String pattern, String html) {
        return Pattern.compile(pattern)
                .matcher(html)
                .results()
                .map(result -> result.group(1))
                .toList();
    }

    private static String tag(String part, String html) {
        Matcher matcher =
                Pattern.compile("<[^<>]*\\s" + Pattern.quote(part) + "[^<>]*>").matcher(html);
        assertThat(matcher.find()).as(part).isTrue();
        return matcher.group();
    }

    private static String label(String id, String html) {
        int start = html.indexOf("for=\"" + id + "\"");
        return html.substring(start, html.indexOf("</label>", start));
    }
}
