package org.hito.publication.version.web;

import java.util.ArrayList;
import java.util.List;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.SubmitPage;
import org.hito.publication.version.WithdrawPage;
import org.springframework.stereotype.Component;

/** What the reader of a version may do about it now, in the words of the interface. */
@Component
class VersionActs {

    private final SubmitPage submit;
    private final WithdrawPage withdraw;

    VersionActs(SubmitPage submit, WithdrawPage withdraw) {
        this.submit = submit;
        this.withdraw = withdraw;
    }

    List<String> open(PageVersion it) {
        List<String> open = new ArrayList<>();
        if (submit.permission(it).isGranted()) {
            open.add("submit");
        }
        if (withdraw.permission(it).isGranted()) {
            open.add("withdraw");
        }
        return open;
    }
}
