import type { VNode } from 'preact';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Answer, Panel, Screen } from '../parts/layout.tsx';
import { Standing, Tabs } from '../parts/members.tsx';
import { hasRecord, RecordKey, useHistory, ValidatorRecord } from '../parts/record.tsx';
import { InstitutionLink } from '../parts/values.tsx';
import { useSession } from '../session.ts';

const t = defineMessages({ title: 'Validator records' }, { title: '验证节点出块记录' });

const INTERVAL = 10_000;

export function Records(): VNode {
  const { client } = useSession();
  const history = useHistory();
  const members = useLoad(() => client.get('/v1/institutions'), [client], { every: INTERVAL });
  return (
    <Screen title={t.title}>
      <Tabs menu="validators" current="record" />
      <Answer of={history}>
        {(found) => (
          <Answer of={members}>
            {({ institutions }) => (
              <>
                <RecordKey history={found} />
                {institutions
                  .filter((member) => hasRecord(member, found))
                  .map((member) => (
                    <Panel
                      key={member.code}
                      title={<InstitutionLink code={member.code} />}
                      action={<Standing member={member} />}
                    >
                      <ValidatorRecord member={member} history={found} />
                    </Panel>
                  ))}
              </>
            )}
          </Answer>
        )}
      </Answer>
    </Screen>
  );
}
