package io.pgbaton.monitor.web;

import io.pgbaton.monitor.diagnose.check.FindingKind;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import java.util.List;

/// The type-checked Qute templates. An invalid expression in a template fails the build.
@CheckedTemplate(basePath = "")
final class Templates {

    private Templates() {}

    static native TemplateInstance fleet(List<HealthBadge> healths, Assets assets, PageUser visitor);

    static native TemplateInstance cluster(ClusterPage page, Assets assets, PageUser visitor);

    static native TemplateInstance standing(ClusterPage page);

    static native TemplateInstance topology(List<TopologyNode> roots);

    static native TemplateInstance readiness(ClusterPage.Forecast forecast);

    static native TemplateInstance events(List<EventTypeOption> kinds, Assets assets, PageUser visitor);

    static native TemplateInstance findings(List<FindingKind> kinds, Assets assets, PageUser visitor);

    static native TemplateInstance notifications(Assets assets, PageUser visitor);

    static native TemplateInstance operations(Assets assets, PageUser visitor);

    static native TemplateInstance missing(String line, Assets assets, PageUser visitor);

    static native TemplateInstance login(boolean provider);

    static native TemplateInstance manual(String html, Assets assets, PageUser visitor);
}
