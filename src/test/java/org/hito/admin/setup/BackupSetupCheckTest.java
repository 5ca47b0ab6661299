package org.hito.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hito.identity.DemoProfile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class BackupSetupCheckTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hito.community=x | backup-on-same-disk no-checkpoint-copy",
                "spring.profiles.active=demo | ''",
                "hito.backup.folder=/b | no-checkpoint-copy",
                "hito.backup.folder=/data/b hito.data-dir=/data | backup-on-same-disk no-checkpoint-copy",
                "hito.backup.external=true | no-checkpoint-copy",
                "hito.checkpoints.copies=/mnt/copies | backup-on-same-disk",
                "hito.checkpoints.copies=https://audit.example/hito | backup-on-same-disk",
                "hito.checkpoints.copies=/data/copies hito.data-dir=/data | backup-on-same-disk no-checkpoint-copy",
                "hito.checkpoints.copies=ana@example.org | backup-on-same-disk no-checkpoint-copy",
                "hito.checkpoints.copies=ana@example.org spring.mail.host=localhost | backup-on-same-disk",
                "hito.checkpoints.copies=ana@example.org,/mnt/copies hito.backup.folder=/b | ''"
            })
    void warnsAboutMissingBackupSettingsOutsideTheDemo(String settings, String expected) {
        new ApplicationContextRunner()
                .withInitializer(it ->
                        it.getBeanFactory().setConversionService(ApplicationConversionService.getSharedInstance()))
                .withPropertyValues(settings.split(" "))
                .withUserConfiguration(DemoProfile.class, BackupSetupCheck.class)
                .run(context -> {
                    List<String> kinds = context.getBean(BackupSetupCheck.class).warnings().stream()
                            .map(Warning::kind)
                            .toList();
                    assertThat(String.join(" ", kinds)).isEqualTo(expected);
                });
    }
}
