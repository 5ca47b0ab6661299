package org.hito.workflow.validation;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * What one of a chamber's own forms means for approvals, as its process draws it.
 *
 * @param review whether its answer can send work back or deny it, or its task has the property {@code review}
 * @param ofRequester whether the requester fills it in
 * @param repeated the keys of its editable fields that replace an earlier form's answer, each with that form
 * @param figures the keys of its numbers in a request. They are part of what others approve, also in a review
 * @param later the forms of the steps that follow a review, which the review does not cover
 * @param approvals the favourable answer to each question with which a review decides
 */
public record FormRole(
        boolean review,
        boolean ofRequester,
        Map<String, String> repeated,
        Set<String> figures,
        Set<String> later,
        Map<String, String> approvals) {

    public FormRole(
            boolean review, boolean ofRequester, Map<String, String> repeated, Set<String> figures, Set<String> later) {
        this(review, ofRequester, repeated, figures, later, Map.of());
    }

    /** Whether these answers to a review send back or deny. */
    public boolean refuses(JsonNode answers) {
        return approvals.entrySet().stream()
                .anyMatch(it -> answers.hasNonNull(it.getKey())
                        && !answers.path(it.getKey()).asString("").equals(it.getValue()));
    }

    public static final FormRole NONE = new FormRole(false, false, Map.of(), Set.of(), Set.of());

    /**
     * The roles by form id. Requests may share a form and use it differently, so theirs are under a {@link #key}.
     *
     * @param all the files of a release
     * @param own the names of those that the chamber has changed or added
     * @param shipped the names of the files that come with Hito
     */
    public static Map<String, FormRole> of(Map<String, byte[]> all, Collection<String> own, Set<String> shipped) {
        Map<String, FormRole> roles = new HashMap<>();
        all.forEach((file, content) -> {
            if (file.endsWith(".bpmn") && own.contains(file)) {
                ProcessReviews reviews = new ProcessReviews(file, ConnectedModel.read(content), all, shipped);
                reviews.roles()
                        .forEach(it -> roles.merge(
                                reviews.isRequest() ? key(ModelFiles.id(file), it.getKey()) : it.getKey(),
                                it.getValue(),
                                FormRole::and));
            }
        });
        return roles;
    }

    public static String key(String request, String form) {
        return request + "/" + form;
    }

    /** For a form that several tasks share. */
    private FormRole and(FormRole other) {
        Map<String, String> both = new HashMap<>(other.repeated);
        both.putAll(repeated);
        return new FormRole(
                review || other.review,
                ofRequester || other.ofRequester,
                both,
                figures,
                review ? later : other.later,
                review ? approvals : other.approvals);
    }
}
