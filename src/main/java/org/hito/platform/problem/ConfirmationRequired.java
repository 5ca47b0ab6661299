package org.hito.platform.problem;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.http.HttpStatus;

/** Thrown if an API request has raised {@link PlausibilityWarnings} that its caller must confirm first (HTTP 409). */
public final class ConfirmationRequired extends ProblemException {

    /** The query parameter that confirms codes. */
    public static final String PARAMETER = "confirm";

    /** The warnings that come too late after saving: money or a person would count twice, records would be merged, text lost,
     * or an outdated row submitted. */
    public static final List<String> CODES = List.of(
            "DUPLICATE_INVOICE",
            "PAYMENT_ALREADY_RECORDED",
            "PLEDGE_NOT_REPLACED",
            "SEVERAL_PLEDGES",
            "IMPORTED_PLEDGE_REMOVED",
            "ORGANISATIONS_MERGED",
            "ORGANISATION_RENAMED",
            "ORGANISATION_NOT_RENAMED",
            "PARTICIPANTS_REMOVED",
            "PERSON_WITH_SAME_NAME",
            "DRAFT_TEXT_DISCARDED",
            "SOURCE_ROW_REMOVED",
            "SOURCE_VALUE_CHANGED");

    private final transient List<ApiWarning> questions;

    private ConfirmationRequired(List<ApiWarning> questions) {
        super(
                "problem.confirmation-required",
                questions.stream().map(ApiWarning::text).collect(Collectors.joining(" ")),
                questions.stream().map(ApiWarning::code).distinct().collect(Collectors.joining(",")));
        this.questions = questions;
    }

    /** The warnings that need a confirmation. An import that takes warnings must ask about these itself. */
    public static List<ApiWarning> among(List<ApiWarning> raised) {
        return raised.stream().filter(it -> CODES.contains(it.code())).toList();
    }

    /** Lists the confirmed questions too, so that the caller can repeat the request from the last answer alone. */
    public static void unlessConfirmed(List<ApiWarning> raised, Collection<String> confirmed) {
        List<ApiWarning> questions = among(raised);
        if (questions.stream().anyMatch(it -> !confirmed.contains(it.code()))) {
            throw new ConfirmationRequired(questions);
        }
    }

    public List<ApiWarning> questions() {
        return questions;
    }

    @Override
    public String type() {
        return "confirmation-required";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }

    @Override
    public boolean countsAsRejection() {
        return false;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of(
                "codes", questions.stream().map(ApiWarning::code).distinct().toList(), ApiWarning.FIELD, questions);
    }
}
