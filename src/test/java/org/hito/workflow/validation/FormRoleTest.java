package org.hito.workflow.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.testing.RequestModelBuilder.AMOUNT;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.hito.modelling.editor.GuidedEditor;
import org.hito.testing.RequestModelBuilder;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.RegionModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which of a chamber's own steps count as reviews, and which fields as repeated. */
class FormRoleTest {

    private static final String PRICE = "{'type':'number','key':'price','label':'Precio'}";

    private final RequestModelBuilder request =
            new RequestModelBuilder("buy").end("Yes").end("No");

    @Test
    void aStepIsAReviewIfItCanSendBackOrDenyOrSaysSo() {
        request.review("Back", "director")
                .review("Deny", "director")
                .task("Sign", "director", "{'type':'checkbox','key':'signed','label':'Firmo'}")
                .property("Sign", "review", "true")
                .task("Pay", "secretary", "{'type':'textfield','key':'note','label':'Nota'}")
                .correction("Correct")
                .flows("Start > Back", "Back? > Deny : back == 'APPROVE'", "Back? > Correct", "Correct > Back")
                .flows("Deny? > Sign : deny == 'APPROVE'", "Deny? > No", "Sign > Pay", "Pay > Yes");

        assertThat(reviews(request.files())).containsExactly("buy/buy-back", "buy/buy-deny", "buy/buy-sign");
        assertThat(roles(request.files()).get("buy/buy-deny").later()).containsExactlyInAnyOrder("buy-sign", "buy-pay");
    }

    @Test
    void aFigureThatMeetsALimitIsNoReviewAndCanBeRepeated() {
        request.task("Quote", "secretary", PRICE)
                .gateway("Limit")
                .review("Boss", "director", PRICE, AMOUNT)
                .flows("Start > Quote", "Quote > Limit", "Limit > Boss : price > 5", "Limit > Yes")
                .flows("Boss? > Yes : boss == 'APPROVE'", "Boss? > No");

        assertThat(reviews(request.files())).containsExactly("buy/buy-boss");
        assertThat(roles(request.files()).get("buy/buy-boss").repeated())
                .isEqualTo(Map.of("price", "buy-quote", "amount", "buy-start"));
    }

    @Test
    void inARequestTheSameKeyIsTheSameAnswerExceptForDecisionsCommentsAndConfirmations() {
        String supplier = "{'type':'textfield','key':'supplier','label':'Proveedor'}";
        String checked = "{'type':'checkbox','key':'checked','label':'Verificado'}";
        String comment = "{'type':'textarea','key':'comment','label':'Comentario'}";
        String remark = "{'type':'textfield','key':'remark','label':'Nota'}";
        request.task("Quote", "secretary", supplier, checked, comment)
                .review("Boss", "director", PRICE, remark)
                .task("Pay", "secretary", supplier, checked, comment, PRICE, remark)
                .flows("Start > Quote", "Quote > Boss", "Boss? > Pay : boss == 'APPROVE'", "Boss? > No", "Pay > Yes");

        assertThat(roles(request.files()).get("buy/buy-pay").repeated())
                .isEqualTo(Map.of("supplier", "buy-quote", "price", "buy-boss"));
        assertThat(roles(request.files()).get("buy/buy-boss").figures()).containsExactly("price");
    }

    @Test
    void twoReviewsWithTheSameDecisionKeyEachHaveTheirOwnDecision() {
        String decision =
                "{'type':'radio','key':'ok','label':'¿Sí?','values':[{'value':'Y','label':'Sí'},{'value':'N','label':'No'}]}";
        request.task("First", "secretary", decision)
                .task("Second", "director", decision)
                .flows(
                        "Start > First",
                        "First > Second : ok == 'Y'",
                        "First > No",
                        "Second > Yes : ok == 'Y'",
                        "Second > No");

        assertThat(reviews(request.files())).containsExactly("buy/buy-first", "buy/buy-second");
        assertThat(roles(request.files()).get("buy/buy-second").repeated()).isEmpty();
    }

    @Test
    void aListWithANumberIsAFigure() {
        request.task(
                        "Quote",
                        "secretary",
                        "{'type':'dynamiclist','path':'items','label':'Ítems','components':[%s]}".formatted(PRICE))
                .flows("Start > Quote", "Quote > Yes");

        assertThat(roles(request.files()).get("buy/buy-quote").figures()).containsExactly("items");
    }

    @Test
    void aSharedFormIsAReviewOnlyInTheRequestThatDecidesWithIt() {
        request.review("Boss", "director").flows("Start > Boss", "Boss? > Yes : boss == 'APPROVE'", "Boss? > No");
        SortedMap<String, byte[]> files = request.files();
        RequestModelBuilder other = new RequestModelBuilder("lend")
                .task("Note", "requester")
                .end("Yes")
                .flows("Start > Note", "Note > Yes");
        files.putAll(other.files());
        files.put(
                other.file(),
                other.texts().get(other.file()).replace("lend-note", "buy-boss").getBytes(StandardCharsets.UTF_8));

        assertThat(reviews(files)).containsExactly("buy/buy-boss");
        assertThat(roles(files).get("buy/buy-boss").ofRequester()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "creation/phase-strategy, UserTask_CharacteriseCluster",
        "project/project-stage, UserTask_FormulateProject",
        "operation/operating-year, UserTask_ReportQuarter"
    })
    void aGuidedReviewIsOneInAnyProcessAndAnOrdinaryStepIsNot(String process, String after) {
        String file = "bpmn/" + process + ".bpmn";
        GuidedEditor editor = new GuidedEditor()
                .apply("step", file, after, "{name:'Legal',instructions:'Revise',who:'director',review:true}")
                .apply(
                        "step",
                        file,
                        after,
                        "{name:'Nota',instructions:'Anote',who:'director',questions:[{label:'Nota',type:'RADIO'}]}");

        assertThat(reviews(editor.files())).containsExactly("legal");
    }

    private static List<String> reviews(SortedMap<String, byte[]> own) {
        return roles(own).entrySet().stream()
                .filter(it -> it.getValue().review())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static Map<String, FormRole> roles(SortedMap<String, byte[]> own) {
        return FormRole.of(
                new RegionModels(ShippedModels.files(), own).together(),
                own.keySet(),
                ShippedModels.files().keySet());
    }
}
