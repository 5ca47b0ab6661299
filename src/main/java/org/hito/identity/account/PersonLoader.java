package org.hito.identity.account;

import org.hito.command.ApiView;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.springframework.stereotype.Component;

/** Resolves the user account that a command acts on, and shows the account in the command's API response. */
@Component
class PersonLoader implements SubjectLoader<PersonId>, ApiView<PersonId, PeopleDirectory.Detail> {

    private final PeopleDirectory directory;

    PersonLoader(PeopleDirectory directory) {
        this.directory = directory;
    }

    @Override
    public PersonId find(Target target) {
        return new PersonId(target.id("problem.person-not-found"));
    }

    @Override
    public String title(PersonId person) {
        return view(person).person().displayName();
    }

    @Override
    public String page(PersonId person) {
        return "/people/" + person.value();
    }

    @Override
    public PeopleDirectory.Detail view(PersonId person) {
        return directory.detail(person.value());
    }
}
