package org.hito.council.round.web;

import java.util.List;
import java.util.Locale;
import org.hito.command.FormDataRequest;
import org.hito.council.round.BallotContent;
import org.hito.council.round.Round;
import org.hito.council.round.ballot.BallotSteps;
import org.hito.council.round.process.ChooseAmongForm;
import org.hito.council.round.process.ChooseAmongHandler;
import org.hito.council.round.process.VoteOnMilestoneForm;
import org.hito.council.round.process.VoteOnMilestoneHandler;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.FormTextSource;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prepares and validates the ballot form of a round. It is the same form as that of the voting task. */
@Component
class BallotForms {

    private final DeployedForms forms;
    private final FormTextSource texts;
    private final FormSubmission submission;
    private final VoteOnMilestoneHandler votes;
    private final ChooseAmongHandler chooseAmongHandler;
    private final JsonMapper json;
    private final BallotSteps steps;

    BallotForms(
            DeployedForms forms,
            FormTextSource texts,
            FormSubmission submission,
            VoteOnMilestoneHandler votes,
            ChooseAmongHandler chooseAmongHandler,
            JsonMapper json,
            BallotSteps steps) {
        this.forms = forms;
        this.texts = texts;
        this.submission = submission;
        this.votes = votes;
        this.chooseAmongHandler = chooseAmongHandler;
        this.json = json;
        this.steps = steps;
    }

    /**
     * A ballot form.
     *
     * @param initial its read-only values
     */
    record BallotForm(FormSchema schema, ObjectNode initial) {}

    BallotForm ballotForm(Round round) {
        BallotForm form = withoutSteps(round);
        return new BallotForm(steps.addToBallot(form.schema(), round.item()), form.initial());
    }

    /** Saves the queries for the steps where they are not needed. */
    private BallotForm withoutSteps(Round round) {
        ChoiceCount choice = round.choice();
        if (choice == null) {
            return new BallotForm(votes.ballot(form(VoteOnMilestoneHandler.FORM), round), json.createObjectNode());
        }
        FormPrefill prefill = chooseAmongHandler.prefill(choice);
        ObjectNode shown = prefill.data();
        return new BallotForm(
                form(ChooseAmongHandler.FORM).withOptions(prefill.options()),
                shown == null ? json.createObjectNode() : shown);
    }

    private FormSchema form(String id) {
        DeployedForms.DeployedForm form = forms.latest(id);
        Locale locale = LocaleContextHolder.getLocale();
        return form.schema().localised(texts.of(form, locale));
    }

    /** Returns the seat's current ballot as form data. */
    ObjectNode data(Round round, RoundView.@Nullable BallotView ballot) {
        ObjectNode data = withoutSteps(round).initial();
        Choice choice = round.item().choice();
        if (ballot == null) {
            return data;
        }
        if (choice != null) {
            List<String> marked = ballot.marked();
            if (choice.places() == 1) {
                return data.put("option", marked.get(0));
            }
            ArrayNode chosen = data.putArray("chosen");
            marked.forEach(chosen::add);
            return data;
        }
        data.put("vote", ballot.vote().name());
        if (ballot.grounds() != null) {
            data.put("grounds", ballot.grounds());
        }
        if (!ballot.steps().isEmpty()) {
            data.set(BallotSteps.KEY, json.valueToTree(ballot.steps()));
        }
        if (!ballot.conditions().isEmpty()) {
            data.set("conditions", json.valueToTree(ballot.conditions()));
        }
        return data;
    }

    /** Validates a ballot and returns what it says. */
    BallotContent read(Round round, FormDataRequest sent) {
        BallotForm ballotForm =
                sent.data() != null && sent.data().has(BallotSteps.KEY) ? ballotForm(round) : withoutSteps(round);
        ObjectNode data = submission.data(sent, ballotForm.schema().id());
        ObjectNode accepted = submission
                .accept(ballotForm.schema(), data, ballotForm.initial(), null)
                .data();
        if (round.item().choice() == null) {
            VoteOnMilestoneForm ballot = json.treeToValue(accepted, VoteOnMilestoneForm.class);
            refuse(ballotForm, votes.check(round.item().id(), ballot, round::secret));
            return votes.content(round.item().id(), ballot);
        }
        ChooseAmongForm ballot = json.treeToValue(accepted, ChooseAmongForm.class);
        refuse(ballotForm, chooseAmongHandler.check(ballot));
        return ballot.said();
    }

    private void refuse(BallotForm ballotForm, List<FieldError> errors) {
        submission.rejectIfInvalid(ballotForm.schema(), errors);
    }
}
