package org.hito.workflow.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.hito.testing.RequestModelBuilder.AMOUNT;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.testing.RequestModelBuilder;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.RegionModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the check reports paths on which changed answers get around a limit or a review, and no others. */
class BypassCheckTest {

    private static final String READ_ONLY_AMOUNT = AMOUNT.replace("}", ",'readonly':true}");

    private static final String PRICE = "{'type':'number','key':'price','label':'Precio'}";

    private final RequestModelBuilder request =
            new RequestModelBuilder("buy").end("Yes").end("No");

    @Test
    void aCorrectionThatSkipsALimitIsANoticeWithItsPath() {
        request.gateway("Limit")
                .review("Legal", "secretary")
                .review("Boss", "director")
                .correction("Correct")
                .flows("Start > Limit", "Limit > Legal : amount >= 5", "Limit > Boss")
                .flows("Legal? > Boss : legal == 'APPROVE'", "Legal? > No")
                .flows("Boss? > Yes : boss == 'APPROVE'", "Boss? > Correct", "Correct > Boss");

        assertThat(bypasses(request)).singleElement().satisfies(it -> {
            assertThat(it.severity()).isEqualTo(ModelFault.Severity.NOTICE);
            assertThat(it.message(Locale.ENGLISH))
                    .contains("“Correct”: The answers", "the limit “Limit”", "Limit → Boss → Correct → Boss → Yes");
            assertThat(it.path()).contains("Limit", "Correct", "Yes", "Flow10");
        });
    }

    @Test
    void aReviewerWhoCanChangeTheAmountIsReportedUnlessALimitFollows() {
        request.review("Boss", "director", AMOUNT).flows("Start > Boss", "Boss? > No");
        RequestModelBuilder limited = new RequestModelBuilder("buy")
                .end("Yes")
                .end("No")
                .review("Boss", "director", AMOUNT)
                .gateway("Limit")
                .vote("Vote")
                .flows("Start > Boss", "Boss? > No", "Boss? > Limit : boss == 'APPROVE'", "Limit > Vote : amount > 5")
                .flows("Limit > Yes", "Vote? > Yes : councilApproved", "Vote? > No");

        assertThat(bypasses(request.flows("Boss? > Yes : boss == 'APPROVE'")))
                .extracting(ModelFault::element, ModelFault::key)
                .containsExactly(tuple("Boss", "bypass-reviewer"));
        assertThat(bypasses(limited)).isEmpty();
    }

    @Test
    void aStepAfterTheVoteThatCanChangeTheAmountIsReported() {
        request.vote("Vote")
                .task("Pay", "secretary", AMOUNT)
                .flows("Start > Vote", "Vote? > Pay : councilApproved", "Vote? > No", "Pay > Yes");

        assertThat(bypasses(request))
                .extracting(ModelFault::element, ModelFault::key)
                .containsExactly(tuple("Pay", "bypass-review"));
    }

    @Test
    void aCorrectionBesideAParallelReviewIsReported() {
        RequestModelBuilder parallel = new RequestModelBuilder("buy")
                .end("Yes")
                .parallel("Split")
                .parallel("Join")
                .review("Legal", "secretary")
                .review("Boss", "director")
                .correction("Correct")
                .terminate("Denied")
                .flows("Start > Split", "Split > Legal", "Split > Boss", "Join > Yes")
                .flows("Legal? > Join : legal == 'APPROVE'", "Legal? > Denied")
                .flows("Boss? > Join : boss == 'APPROVE'", "Boss? > Correct", "Correct > Boss");

        assertThat(bypasses(parallel))
                .extracting(ModelFault::element, it -> it.arguments().get(0))
                .containsExactly(tuple("Correct", "Legal"));
    }

    @Test
    void aRequesterWhoGivesUpGetsAroundNothing() {
        request.review("Boss", "director")
                .correction("Correct")
                .gateway("Again")
                .flows("Start > Boss", "Boss? > Yes : boss == 'APPROVE'", "Boss? > Correct")
                .flows("Correct > Again", "Again > No : amount == 0", "Again > Boss");

        assertThat(bypasses(request)).isEmpty();
    }

    @Test
    void aFigureThatNoLimitReadsCanAlsoBeChangedAfterItsReview() {
        request.task("Quote", "secretary", PRICE)
                .review("Boss", "director")
                .task("Pay", "requester", PRICE)
                .flows("Start > Quote", "Quote > Boss", "Boss? > No", "Boss? > Pay : boss == 'APPROVE'", "Pay > Yes");

        assertThat(bypasses(request))
                .extracting(ModelFault::element, ModelFault::key)
                .containsExactly(tuple("Pay", "bypass-review"));
    }

    @ParameterizedTest
    @ValueSource(strings = {PRICE, "{'type':'filepicker','key':'contract','label':'Contrato'}"})
    void anAnswerThatAReviewFirstAskedForCanAlsoBeChangedAfterIt(String field) {
        request.review("Boss", "director", field)
                .task("Pay", "secretary", field)
                .flows("Start > Boss", "Boss? > No", "Boss? > Pay : boss == 'APPROVE'", "Pay > Yes");

        assertThat(bypasses(request))
                .extracting(ModelFault::element, ModelFault::key)
                .containsExactly(tuple("Pay", "bypass-review"));
    }

    @Test
    void aDecisionThatTheStartFormAnswersIsReported() {
        String approved = "{'type':'checkbox','key':'granted','label':'Concedido'}";
        request.asking(approved)
                .task("Boss", "director", approved)
                .gateway("Granted")
                .flows("Start > Boss", "Boss > Granted", "Granted > Yes : granted", "Granted > No");

        assertThat(bypasses(request))
                .extracting(ModelFault::element, ModelFault::key)
                .containsExactly(tuple("Boss", "bypass-answered"));
    }

    @Test
    void anOptionalChoiceThatALimitReadsIsReported() {
        request.asking("{'type':'radio','key':'size','label':'Tamaño','values':[{'value':'BIG','label':'Grande'}]}")
                .gateway("Limit")
                .vote("Vote")
                .flows(
                        "Start > Limit",
                        "Limit > Yes",
                        "Limit > Vote : size == 'BIG'",
                        "Vote? > Yes : councilApproved",
                        "Vote? > No");

        assertThat(bypasses(request)).extracting(ModelFault::key).containsExactly("bypass-empty");
    }

    @Test
    void aCorrectionWithAFigureThatNoLimitReadsIsReported() {
        request.review("Boss", "director")
                .task("Correct", "requester", PRICE)
                .gateway("Limit")
                .vote("Vote")
                .flows("Start > Boss", "Boss? > Limit : boss == 'APPROVE'", "Boss? > Correct", "Correct > Boss")
                .flows("Limit > Yes", "Limit > Vote : amount > 5", "Vote? > Yes : councilApproved", "Vote? > No");

        assertThat(bypasses(request)).extracting(ModelFault::key).containsExactly("bypass-new-figure");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Quote", "Boss"})
    void aPriceUnderANewKeyIsReportedWhileTheLimitReadsTheAmount(String step) {
        request.task("Quote", "secretary", step.equals("Quote") ? PRICE : READ_ONLY_AMOUNT)
                .review("Boss", "director", step.equals("Boss") ? PRICE : READ_ONLY_AMOUNT)
                .gateway("Limit")
                .vote("Vote")
                .flows("Start > Quote", "Quote > Boss", "Boss? > Limit : boss == 'APPROVE'", "Boss? > No")
                .flows("Limit > Yes", "Limit > Vote : amount > 5", "Vote? > Yes : councilApproved", "Vote? > No");

        assertThat(bypasses(request)).singleElement().satisfies(it -> {
            assertThat(it.element()).isEqualTo(step);
            assertThat(it.message(Locale.ENGLISH)).contains("The figure “Precio” is first asked for here");
        });
    }

    @Test
    void aPriceThatIsFirstEnteredAfterTheLastReviewIsReported() {
        request.review("Boss", "director")
                .task("Pay", "secretary", PRICE)
                .flows("Start > Boss", "Boss? > No", "Boss? > Pay : boss == 'APPROVE'", "Pay > Yes");

        assertThat(bypasses(request))
                .extracting(ModelFault::element, ModelFault::key)
                .containsExactly(tuple("Pay", "bypass-late-figure"));
    }

    @ParameterizedTest
    @CsvSource({"amount > 50, bypass-gap 50", "amount >= 50, ''", "amount >= 51, bypass-gap 50"})
    void anAmountBetweenTwoLimitsIsReported(String upper, String expected) {
        request.gateway("Limit")
                .review("Boss", "director")
                .vote("Vote")
                .flows(
                        "Start > Limit",
                        "Limit > Boss : amount > 1 and amount < 50",
                        "Limit > Vote : " + upper,
                        "Limit > Yes")
                .flows("Boss? > Yes : boss == 'APPROVE'", "Boss? > No", "Vote? > Yes : councilApproved", "Vote? > No");

        assertThat(bypasses(request).stream()
                        .map(it -> it.key() + " " + it.arguments().get(0))
                        .collect(Collectors.joining()))
                .isEqualTo(expected);
    }

    @Test
    void aLimitOnANewFigureDoesNotHideThatAnotherLimitIgnoresIt() {
        request.gateway("Limit")
                .vote("Vote")
                .task("Quote", "secretary", PRICE.replace("}", ",'validate':{'required':true}}"))
                .gateway("Large")
                .review("Legal", "director")
                .flows(
                        "Start > Limit",
                        "Limit > Quote",
                        "Limit > Vote : amount > 20",
                        "Vote? > Quote : councilApproved",
                        "Vote? > No")
                .flows(
                        "Quote > Large",
                        "Large > Yes",
                        "Large > Legal : price > 100",
                        "Legal? > Yes : legal == 'APPROVE'",
                        "Legal? > No");

        assertThat(bypasses(request))
                .extracting(ModelFault::element, ModelFault::key)
                .containsExactly(tuple("Quote", "bypass-new-figure"));
    }

    @Test
    void aLimitIsNotRepeatedByOneThatLeadsToAnotherApproval() {
        request.gateway("Limit")
                .vote("Vote")
                .review("Boss", "director", AMOUNT)
                .gateway("Large")
                .review("Legal", "secretary")
                .flows(
                        "Start > Limit",
                        "Limit > Boss",
                        "Limit > Vote : amount > 5",
                        "Vote? > Boss : councilApproved",
                        "Vote? > No")
                .flows("Boss? > Large : boss == 'APPROVE'", "Boss? > No", "Large > Yes", "Large > Legal : amount > 5")
                .flows("Legal? > Yes : legal == 'APPROVE'", "Legal? > No");

        assertThat(bypasses(request))
                .extracting(ModelFault::element, ModelFault::key)
                .containsExactly(tuple("Boss", "bypass-limit"));
    }

    @Test
    void aVoteThatASecondVoteOverwritesIsReported() {
        request.vote("First")
                .vote("Second")
                .flows("Start > First", "First? > Second", "Second? > Yes : councilApproved", "Second? > No");

        assertThat(bypasses(request))
                .extracting(ModelFault::element, ModelFault::key)
                .containsExactly(tuple("First", "bypass-ignored"));
    }

    @Test
    void aCorrectionThatSkipsTheStepWhoseFigureTheLimitReadsIsReported() {
        request.task("Quote", "secretary", PRICE.replace("}", ",'validate':{'required':true}}"))
                .review("Boss", "director")
                .correction("Correct")
                .gateway("Limit")
                .vote("Vote")
                .flows(
                        "Start > Quote",
                        "Quote > Boss",
                        "Boss? > Limit : boss == 'APPROVE'",
                        "Boss? > Correct",
                        "Correct > Boss")
                .flows("Limit > Yes", "Limit > Vote : price > 5", "Vote? > Yes : councilApproved", "Vote? > No");

        assertThat(bypasses(request))
                .extracting(ModelFault::element, it -> it.arguments().get(0))
                .containsExactly(tuple("Correct", "Quote"));
    }

    @Test
    void aChangeAfterASignatureThatNobodyElseSeesIsReported() {
        RequestModelBuilder signed = new RequestModelBuilder("buy")
                .end("Yes")
                .task(
                        "Sign",
                        "director",
                        "{'type':'checkbox','key':'signed','label':'Firmo','validate':{'required':true}}")
                .correction("Finish")
                .flows("Start > Sign", "Sign > Finish", "Finish > Yes");
        assertThat(bypasses(signed))
                .extracting(ModelFault::element, it -> it.arguments().get(0))
                .containsExactly(tuple("Finish", "Sign"));
    }

    @Test
    void aVoteWhoseResultNothingReadsIsReported() {
        RequestModelBuilder drawn =
                new RequestModelBuilder("buy").end("Yes").vote("Vote").flows("Start > Vote", "Vote? > Yes");

        assertThat(bypasses(drawn))
                .extracting(ModelFault::element, ModelFault::key)
                .containsExactly(tuple("Vote", "bypass-ignored"));
    }

    @ParameterizedTest
    @CsvSource({"true, Legal bypass-ignored", "false, Boss bypass-undecided"})
    void aDecisionThatIsOverwrittenOrApprovesWhenEmptyIsReported(boolean twice, String expected) {
        String decision =
                "{'type':'radio','key':'ok','label':'¿Sí?','validate':{'required':%s},'values':[{'value':'Y','label':'Sí'},{'value':'N','label':'No'}]}"
                        .formatted(twice);
        request.task("Legal", "secretary", twice ? decision : READ_ONLY_AMOUNT)
                .task("Boss", "director", decision)
                .gateway("Ok")
                .flows("Start > Legal", "Legal > Boss", "Boss > Ok", "Ok > No : ok == 'N'", "Ok > Yes");

        assertThat(bypasses(request))
                .extracting(it -> it.element() + " " + it.key())
                .containsExactly(expected);
    }

    @Test
    void membersWhoCanEnterAnotherAmountAreReported() {
        request.review("Boss", "director")
                .task("Each", "professional", AMOUNT)
                .forEachMember("Each")
                .flows("Start > Boss", "Boss? > No", "Boss? > Each : boss == 'APPROVE'", "Each > Yes");

        assertThat(bypasses(request)).extracting(ModelFault::key).containsExactly("bypass-members");
    }

    @Test
    void aReviewByTheRequesterIsReported() {
        request.review("Self", "requester").flows("Start > Self", "Self? > No", "Self? > Yes : self == 'APPROVE'");

        assertThat(bypasses(request)).extracting(ModelFault::key).containsExactly("bypass-requester");
    }

    @ParameterizedTest
    @CsvSource({"price > 5, bypass-empty", "price == null or price > 5, ''"})
    void anOptionalFigureIsReportedUnlessTheLimitProvidesForIt(String limit, String keys) {
        request.task("Quote", "secretary", PRICE)
                .gateway("Limit")
                .vote("Vote")
                .flows("Start > Quote", "Quote > Limit", "Limit > Yes", "Limit > Vote : " + limit)
                .flows("Vote? > Yes : councilApproved", "Vote? > No");

        assertThat(bypasses(request).stream().map(ModelFault::key).collect(Collectors.joining()))
                .isEqualTo(keys);
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aGeneratedModelIsReportedOnlyWithItsFlaw(int seed) {
        Chain chain = new Chain(seed);

        assertThat(bypasses(chain.draw(false))).isEmpty();
        assertThat(bypasses(chain.draw(true))).extracting(ModelFault::element).containsExactly(chain.flawedStep());
    }

    @ParameterizedTest
    @CsvSource({"Yes, bypass-interrupted", "No, ''", "Legal, ''"})
    void aTimerMustNotApproveInPlaceOfTheReviewer(String target, String notice) {
        RequestModelBuilder drawn = new RequestModelBuilder("late")
                .review("Legal", "director")
                .timeout("Late", "Legal")
                .end("Yes")
                .end("No")
                .flows("Start > Legal", "Legal? > No", "Legal? > Yes : legal == 'APPROVE'", "Late > " + target);

        assertThat(keys(drawn)).isEqualTo(notice);
    }

    @Test
    void aFirstYesMustNotEndTheVote() {
        RequestModelBuilder drawn = new RequestModelBuilder("race")
                .parallel("Split")
                .review("Legal", "director")
                .vote("Vote")
                .terminate("Yes")
                .terminate("No")
                .flows("Start > Split", "Split > Legal", "Split > Vote", "Legal? > No", "Vote? > No")
                .flows("Legal? > Yes : legal == 'APPROVE'", "Vote? > Yes : councilApproved");

        assertThat(bypasses(drawn)).extracting(ModelFault::element).containsExactlyInAnyOrder("Legal", "Vote");
    }

    @Test
    void aLimitOnATextIsReported() {
        RequestModelBuilder drawn = new RequestModelBuilder("text")
                .gateway("Limit")
                .review("Legal", "director")
                .end("Yes")
                .end("No")
                .flows(
                        "Start > Limit",
                        "Limit > Yes",
                        "Limit > Legal : purpose >= '5000000'",
                        "Legal? > No",
                        "Legal? > Yes : legal == 'APPROVE'");

        assertThat(keys(drawn)).isEqualTo("bypass-text");
    }

    @ParameterizedTest
    @CsvSource({"any(verdict == 'NO'), bypass-undecided", "any(verdict != 'YES'), ''"})
    void membersWhoLeaveTheDecisionEmptyMustNotApprove(String denial, String notice) {
        RequestModelBuilder drawn = new RequestModelBuilder("members")
                .task(
                        "Each",
                        "secretary",
                        "{'type':'radio','key':'verdict','label':'Decisión','values':[{'value':'YES','label':'Sí'},{'value':'NO','label':'No'}]}")
                .forEachMember("Each")
                .gateway("Decided")
                .end("Yes")
                .end("No")
                .flows("Start > Each", "Each > Decided", "Decided > Yes", "Decided > No : " + denial);

        assertThat(keys(drawn)).isEqualTo(notice);
    }

    @ParameterizedTest
    @CsvSource({
        "amount > 1, amount > 5 or purpose == 'Exterior', bypass-shadowed",
        "amount > 1 and amount <= 5, amount > 5 and amount <= 50, bypass-larger",
        "amount <= 5, amount >= 50, bypass-larger",
        "amount > 1 and amount <= 5, amount > 5, ''"
    })
    void aLargerAmountMustNotNeedLess(String reviewed, String voted, String notice) {
        request.gateway("Limit")
                .review("Boss", "director")
                .vote("Vote")
                .flows("Start > Limit", "Limit > Boss : " + reviewed, "Limit > Vote : " + voted, "Limit > Yes")
                .flows("Boss? > No", "Boss? > Yes : boss == 'APPROVE'", "Vote? > No", "Vote? > Yes : councilApproved");

        assertThat(keys(request)).isEqualTo(notice);
    }

    @Test
    void aReturnThatTakesTheDefaultFlowToApprovalIsReported() {
        request.review("Boss", "director").flows("Start > Boss", "Boss? > Yes", "Boss? > No : boss == 'DENY'");

        assertThat(keys(request)).isEqualTo("bypass-refused");
    }

    @Test
    void aLaterReviewDoesNotMakeUpForAVoteThatSawNoPrice() {
        request.vote("Vote")
                .task("Quote", "secretary", PRICE)
                .review("Boss", "director")
                .flows(
                        "Start > Vote",
                        "Vote? > No",
                        "Vote? > Quote : councilApproved",
                        "Quote > Boss",
                        "Boss? > No",
                        "Boss? > Yes : boss == 'APPROVE'");

        assertThat(keys(request)).isEqualTo("bypass-late-figure");
    }

    @Test
    void aLimitThatIgnoresTheCurrencyIsReported() {
        request.asking(
                        "{'type':'number','key':'cost','label':'Costo','validate':{'required':true},'properties':{'currency':'unit'}},"
                                + "{'type':'select','key':'unit','label':'Moneda','values':[{'value':'COP','label':'COP'},{'value':'USD','label':'USD'}]}")
                .gateway("Limit")
                .vote("Vote")
                .flows(
                        "Start > Limit",
                        "Limit > Yes",
                        "Limit > Vote : cost > 5",
                        "Vote? > No",
                        "Vote? > Yes : councilApproved");

        assertThat(keys(request)).isEqualTo("bypass-currency");
    }

    @Test
    void aSecondAmountOfTheStartFormThatNoLimitReadsIsReported() {
        request.asking("{'type':'number','key':'other','label':'Otros costos','properties':{'currency':'COP'}}")
                .gateway("Limit")
                .vote("Vote")
                .flows(
                        "Start > Limit",
                        "Limit > Yes",
                        "Limit > Vote : amount > 5",
                        "Vote? > No",
                        "Vote? > Yes : councilApproved");

        assertThat(keys(request)).isEqualTo("bypass-new-figure");
    }

    private static String keys(RequestModelBuilder drawn) {
        return bypasses(drawn).stream().map(ModelFault::key).collect(Collectors.joining(", "));
    }

    @Test
    void noShippedModelHasABypass() {
        SortedMap<String, byte[]> shipped = ShippedModels.files();

        assertThat(shipped.keySet().stream().filter(it -> it.endsWith(".bpmn")))
                .hasSize(TaskAssignment.STANDARD.size())
                .allSatisfy(file -> assertThat(BypassCheck.of(
                                file,
                                new ProcessReviews(
                                        file, ConnectedModel.read(shipped.get(file)), shipped, shipped.keySet())))
                        .isEmpty());
    }

    private static List<ModelFault> bypasses(RequestModelBuilder drawn) {
        List<ModelFault> faults = new RegionModels(ShippedModels.files(), drawn.files()).faults();
        assertThat(faults).filteredOn(ModelFault::blocksUpload).isEmpty();
        return faults.stream().filter(ModelFault::isBypass).toList();
    }

    /** Two to four reviews in a row, some behind a limit, each with its correction. One kind of flaw can be put after the first. */
    private static final class Chain {

        private enum Flaw {
            SHORTCUT,
            EDITING_REVIEW,
            EDITING_PAYMENT
        }

        private final List<Boolean> limited;
        private final Flaw flaw;
        private final int flawed;
        private final boolean votes;

        Chain(int seed) {
            Random random = new Random(seed * 7919L);
            limited = random.ints(2 + random.nextInt(3), 0, 2)
                    .mapToObj(it -> it == 0)
                    .toList();
            flaw = Flaw.values()[seed % Flaw.values().length];
            flawed = flaw == Flaw.EDITING_REVIEW ? limited.size() - 1 : 1 + random.nextInt(limited.size() - 1);
            votes = random.nextBoolean();
        }

        String flawedStep() {
            return switch (flaw) {
                case SHORTCUT -> "Correct" + flawed;
                case EDITING_REVIEW -> "Review" + flawed;
                case EDITING_PAYMENT -> "Pay";
            };
        }

        RequestModelBuilder draw(boolean withFlaw) {
            String broken = withFlaw ? flawedStep() : "";
            RequestModelBuilder drawn =
                    new RequestModelBuilder("chain").end("Yes").end("No").flows("Start > " + entry(0));
            for (int i = 0; i < limited.size(); i++) {
                String review = "Review" + i;
                String correction = "Correct" + i;
                drawn.review(review, "director", broken.equals(review) ? AMOUNT : READ_ONLY_AMOUNT)
                        .correction(correction)
                        .flows(
                                "%s? > %s : review%d == 'APPROVE'".formatted(review, entry(i + 1), i),
                                "%s? > No : review%d == 'DENY'".formatted(review, i),
                                review + "? > " + correction,
                                correction + " > " + (broken.equals(correction) ? review : entry(0)));
                if (limited.get(i)) {
                    drawn.gateway(entry(i))
                            .flows(
                                    entry(i) + " > " + review + " : amount > " + (i + 1),
                                    entry(i) + " > " + entry(i + 1));
                }
            }
            if (votes) {
                drawn.vote("Vote").flows("Vote? > Pay : councilApproved", "Vote? > No");
            }
            return drawn.task("Pay", "secretary", broken.equals("Pay") ? AMOUNT : READ_ONLY_AMOUNT)
                    .flows("Pay > Yes");
        }

        private String entry(int review) {
            if (review == limited.size()) {
                return votes ? "Vote" : "Pay";
            }
            return (limited.get(review) ? "Limit" : "Review") + review;
        }
    }
}
