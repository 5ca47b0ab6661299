package org.hito.organisation.overview.web;

import java.util.List;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.initiative.Initiative;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.organisation.enrolment.web.EnrolmentViews;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Maps organisations to their API representation. */
@Component
class OrganisationViews implements ApiView<Organisation, OrganisationJson> {

    private final Organisations organisations;
    private final ContributionsAndServices contributionsAndServices;
    private final Enrolments enrolments;
    private final EnrolmentViews enrolmentViews;

    OrganisationViews(
            Organisations organisations,
            ContributionsAndServices contributionsAndServices,
            Enrolments enrolments,
            EnrolmentViews enrolmentViews) {
        this.organisations = organisations;
        this.contributionsAndServices = contributionsAndServices;
        this.enrolments = enrolments;
        this.enrolmentViews = enrolmentViews;
    }

    /** The short form for lists. */
    static OrganisationJson listed(Organisation it) {
        return json(it, null, null, null, null, null);
    }

    @Override
    public OrganisationJson view(Organisation it) {
        List<Initiative> initiatives = organisations.initiatives(it);
        var primary = enrolmentViews.named(enrolments.identity(it.id()).orElse(null));
        return json(
                it,
                initiatives.stream().map(OrganisationViews::named).toList(),
                contributionsAndServices.committed(it.id(), initiatives).stream()
                        .map(entry -> new OrganisationJson.Committed(named(entry.initiative()), entry.commitment()))
                        .toList(),
                primary == null ? null : new OrganisationJson.Named(primary.id(), primary.name()),
                organisations.similar(it).stream()
                        .map(found -> new OrganisationJson.Named(found.id(), found.name()))
                        .toList(),
                organisations.mergedInto(it.id()).orElse(null));
    }

    private static OrganisationJson json(
            Organisation it,
            @Nullable List<OrganisationJson.Named> initiatives,
            @Nullable List<OrganisationJson.Committed> commitments,
            OrganisationJson.@Nullable Named primary,
            @Nullable List<OrganisationJson.Named> similar,
            @Nullable UUID mergedInto) {
        return new OrganisationJson(
                it.id(),
                it.name(),
                it.taxId() == null ? null : it.taxId().toString(),
                it.kind(),
                it.size(),
                it.chainLinks(),
                it.anchor(),
                it.constituted(),
                it.municipality(),
                initiatives,
                commitments,
                primary,
                similar,
                mergedInto);
    }

    private static OrganisationJson.Named named(Initiative it) {
        return new OrganisationJson.Named(it.id(), it.name());
    }
}
